/**
 * Gives each of the user's files one name, however it was spelt: the name on disk, with forward slashes. Baselines and
 * patches compare names, and Windows and macOS open a file under many. Links are kept, and a relative path stays so.
 */
import { lstatSync, readdirSync } from 'node:fs';
import path from 'node:path';

/** Windows takes these paths literally, and they cannot have forward slashes. */
const DEVICE_PATH = /^\\\\[.?]\\/;

/** Reads backslashes as separators, unless they are part of an existing name. The file need not exist. */
export function toForwardSlashes(written: string, folder = '.'): string {
  if (!written.includes('\\') || DEVICE_PATH.test(written)) return written;
  const isLiteral = path.sep === '/' && hasEntry(path.resolve(folder, written));
  return isLiteral ? written : written.replaceAll('\\', '/');
}

/** For a path that was typed on this system, whose file system decides if letter case matters. Null: no such file. */
export function findTypedPath(written: string): string | null {
  const file = toForwardSlashes(written);
  return hasEntry(file) ? spellAsOnDisk(file, '.') : null;
}

/**
 * For a path in a file, which may have been written on another system: letter case only matters among several files.
 * Like `written`, the result is relative to `folder`. The file need not exist.
 */
export function resolveStoredPath(written: string, folder: string): string {
  return spellAsOnDisk(toForwardSlashes(written, folder), folder);
}

function spellAsOnDisk(file: string, folder: string): string {
  if (DEVICE_PATH.test(file)) return file;
  const { root } = path.parse(file);
  const steps: string[] = [];
  for (const step of file.slice(root.length).split('/'))
    steps.push(findEntryName(path.resolve(folder, root + steps.join('/')), step));
  return root + steps.join('/');
}

function findEntryName(folder: string, name: string): string {
  if (['', '.', '..'].includes(name) || isOnlySpelling(folder, name)) return name;
  const entries = listEntries(folder);
  if (entries.includes(name)) return name;
  const [alike, ...others] = entries.filter((entry) => foldName(entry) === foldName(name));
  return alike === undefined || others.length > 0 ? name : alike;
}

/** Spares listing the folder where the file system tells spellings apart. */
function isOnlySpelling(folder: string, name: string): boolean {
  const other = name === name.toLowerCase() ? name.toUpperCase() : name.toLowerCase();
  return hasEntry(path.join(folder, name)) && !hasEntry(path.join(folder, other));
}

/** macOS also takes an accented letter and its two parts for the same. */
function foldName(name: string): string {
  return name.normalize().toLowerCase();
}

// Whoever reads the file reports why it cannot be reached.

function hasEntry(file: string): boolean {
  try {
    return lstatSync(file, { throwIfNoEntry: false }) !== undefined;
  } catch {
    return false;
  }
}

function listEntries(folder: string): readonly string[] {
  try {
    return readdirSync(folder);
  } catch {
    return [];
  }
}
