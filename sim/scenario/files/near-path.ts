/** Suggests a path that exists for one that does not: `did you mean "scenarios/orders.yaml"?`. */
import { type Dirent, readdirSync, statSync } from 'node:fs';
import path from 'node:path';
import { findMeantWord, findMisspelling } from '../text/suggest.ts';
import { toForwardSlashes } from './user-path.ts';

/**
 * Corrects each misspelt part of the path: directories, and a file name that may lack its extension. `isWanted` filters
 * files by name. Returns undefined if nothing is similar.
 */
export function suggestPath(
  file: string,
  isWanted: (name: string) => boolean = () => true,
): string | undefined {
  const written = path.normalize(toForwardSlashes(file));
  const { root } = path.parse(written);
  const parts = written.slice(root.length).split(path.sep).filter(Boolean);
  let found = root;
  for (const [at, part] of parts.entries()) {
    const isLast = at === parts.length - 1;
    const entries = readEntries(found === '' ? '.' : found);
    const folders = entries.filter((each) => isFolder(path.join(found, each.name), each));
    const names = folders.map(({ name }) => name);
    const files = entries.filter((each) => !folders.includes(each)).map(({ name }) => name);
    const meant = isLast ? matchLastPart(part, files.filter(isWanted), names) : matchFolder(part, names);
    if (meant === undefined) return undefined;
    found = path.join(found, meant);
  }
  return found === written ? undefined : `did you mean "${toForwardSlashes(found)}"?`;
}

function matchFolder(part: string, folders: readonly string[]): string | undefined {
  return part === '.' || part === '..' || folders.includes(part) ? part : findMisspelling(part, folders);
}

/** The file with the same or a similar name, whatever its extension is; otherwise a folder. */
function matchLastPart(
  part: string,
  files: readonly string[],
  folders: readonly string[],
): string | undefined {
  const stems = new Map(files.map((file) => [path.parse(file).name, file]));
  const { name } = path.parse(part);
  const stem = stems.has(name) ? name : findMeantWord(name, [...stems.keys()]);
  return stem === undefined ? findMisspelling(part, folders) : stems.get(stem);
}

function readEntries(folder: string): readonly Dirent[] {
  try {
    return readdirSync(folder, { withFileTypes: true })
      .filter(({ name }) => !name.startsWith('.'))
      .toSorted((a, b) => (a.name < b.name ? -1 : 1));
  } catch {
    return [];
  }
}

function isFolder(file: string, entry: Dirent): boolean {
  if (!entry.isSymbolicLink()) return entry.isDirectory();
  try {
    return statSync(file).isDirectory();
  } catch {
    return false;
  }
}
