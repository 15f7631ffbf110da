/** What Watership needs to know about a Git repository. It never runs Git, whose configuration can start programs. */
import { existsSync, readFileSync, statSync } from 'node:fs';
import path from 'node:path';

/** The absolute path of the nearest folder around a file that has `.git`; null if there is none. */
export function findRepository(file: string): string | null {
  for (let folder = path.resolve(file, '..'); ; folder = path.dirname(folder)) {
    if (existsSync(path.join(folder, '.git'))) return folder;
    if (folder === path.dirname(folder)) return null;
  }
}

/** A submodule belongs to the repository around it. */
export function findOutermostRepository(file: string): string | null {
  const nearest = findRepository(file);
  return nearest === null || nearest === path.dirname(nearest)
    ? nearest
    : (findOutermostRepository(nearest) ?? nearest);
}

const INDEX_BYTES_MAX = 64_000_000;

/** Returns a test for files that the index lists, which spells out each path and ends it with a zero byte. */
export function createTrackedTest(): (file: string) => boolean {
  const indexes = new Map<string, Buffer | null>();
  return (file) => {
    const repository = findRepository(file);
    if (repository === null) return false;
    if (!indexes.has(repository)) indexes.set(repository, readIndex(path.join(repository, '.git', 'index')));
    const name = path.relative(repository, file).replaceAll(path.sep, '/');
    const length = Buffer.byteLength(name);
    // The path follows its length, which distinguishes it from the end of a longer one.
    return (
      indexes.get(repository)?.includes(Buffer.concat([Buffer.of(length % 256), Buffer.from(`${name}\0`)])) ??
      false
    );
  };
}

function readIndex(file: string): Buffer | null {
  if (!existsSync(file)) return null;
  const stats = statSync(file);
  return stats.isFile() && stats.size <= INDEX_BYTES_MAX ? readFileSync(file) : null;
}
