/** Reads the user's files byte for byte, as a patch of them has to. */
import { existsSync, readFileSync, statSync } from 'node:fs';
import path from 'node:path';
import { tryReadOrdinaryFile } from '../../scenario/files/ordinary-file.ts';

export const BYTE_ORDER_MARK = '\uFEFF';

/** False for a pipe, which is empty the second time, and for a path whose reader will report an error. */
export function canReadTwice(name: string): boolean {
  try {
    const stats = statSync(name);
    return stats.isFile() || stats.isDirectory();
  } catch {
    return false;
  }
}

/** The text with its byte order mark. Null if the readers saw another one, because they had to convert it. */
export function readExactText(file: string, bytesMax: number): string | null {
  const { text: decoded } = tryReadOrdinaryFile(file, bytesMax);
  if (decoded === null) return null;
  try {
    const text = readFileSync(file, 'utf8');
    return text.replace(BYTE_ORDER_MARK, '') === decoded ? text : null;
  } catch {
    // It is gone since it was read.
    return null;
  }
}

/** The path that `git apply` takes in the working directory. */
export function toPatchPath(file: string): string {
  return path.relative('.', file).replaceAll(path.sep, '/');
}

/** The same for a patch in git's own format, whose paths start at the root of the repository, if there is one. */
export function toRepositoryPath(file: string): string {
  const own = toPatchPath(file);
  if (own.startsWith('../')) return own;
  for (let folder = path.resolve('.'); ; folder = path.dirname(folder)) {
    if (existsSync(path.join(folder, '.git'))) return path.relative(folder, file).replaceAll(path.sep, '/');
    if (folder === path.dirname(folder)) return own;
  }
}
