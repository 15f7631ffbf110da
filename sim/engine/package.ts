/** The package that contains this file: its version and its folder. Both are found from the sources and from `dist`. */
import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';

/** Absolute path of the folder with package.json. */
export function findPackageRoot(): string {
  let folder = import.meta.dirname;
  while (!existsSync(path.join(folder, 'package.json'))) {
    const parent = path.dirname(folder);
    if (parent === folder) throw new Error('package.json is missing above the program');
    folder = parent;
  }
  return folder;
}

let known: string | undefined;

/** Version in package.json, such as `1.0.0`. The file is read once. */
export function readPackageVersion(): string {
  known ??= (
    JSON.parse(readFileSync(path.join(findPackageRoot(), 'package.json'), 'utf8')) as {
      readonly version: string;
    }
  ).version;
  return known;
}
