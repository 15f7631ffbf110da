/** Expands `*`, `?` and `**` in a path, which the shells of Windows leave to the program. */
import { type Dirent, existsSync, readdirSync } from 'node:fs';
import process from 'node:process';
import { escapePath, globSync } from 'tinyglobby';
import { findTypedPath } from './user-path.ts';

/** The files and folders that match, in order. Brackets and braces are ordinary characters, as in cmd.exe. */
export function expandWildcards(written: string): readonly string[] {
  const pattern = written.replaceAll('\\', '/');
  const start = pattern.lastIndexOf('/', pattern.search(/[*?]/)) + 1;
  const folder = start === 0 ? '' : findTypedPath(pattern.slice(0, start));
  if (folder === null) return [];
  const below = pattern.slice(start).replaceAll(/[^*?]+/g, (literal) => escapePath(literal));
  const matches = globSync(below, {
    cwd: folder,
    onlyFiles: false,
    expandDirectories: false,
    caseSensitiveMatch: process.platform !== 'win32',
    fs: { readdirSync: listEntries as unknown as typeof readdirSync },
  });
  const files = new Set(matches.map((match) => folder + match.replace(/\/$/, '')));
  return [...files].filter((file) => !pattern.endsWith('/') || existsSync(`${file}/`)).toSorted();
}

/** The library only matches links to files, and would skip the others in silence. So each link also poses as a file. */
function listEntries(folder: string): readonly Pick<Dirent, 'name' | 'isFile'>[] {
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) =>
    entry.isSymbolicLink() ? [entry, { name: entry.name, isFile: () => true }] : [entry],
  );
}
