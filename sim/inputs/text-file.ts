/** Reads the text files that a user names, other than scenarios. */
import { statSync } from 'node:fs';
import { readNamedFile } from '../scenario/files/named-file.ts';
import { UnreadableError } from '../scenario/files/ordinary-file.ts';
import { suggestPath } from '../scenario/files/near-path.ts';
import { findHeapShortage, MORE_HEAP } from './heap-room.ts';
import { UsageError } from './usage-error.ts';

/** Largest file of a cluster in bytes. The definitions of a larger file would not fit into a scenario. */
const CLUSTER_FILE_BYTES_MAX = 64_000_000;

/**
 * Reads a file to detect its format. Empty if it cannot be read: the reader for that format reports why. Throws
 * UsageError if it is too large to parse.
 */
export function tryReadText(file: string): string {
  try {
    return readClusterFile(file);
  } catch (error) {
    if (error instanceof UnreadableError) return '';
    throw error;
  }
}

/** Reads a file, a pipe or `-`. Throws UsageError, which says why it cannot be read and suggests a similar path. */
export function readText(file: string, bytesMax?: number): string {
  try {
    return bytesMax === undefined ? readClusterFile(file) : readNamedFile(file, bytesMax);
  } catch (error) {
    if (error instanceof UnreadableError)
      throw new UsageError(`cannot read ${file}: ${error.message}`, suggestPath(file));
    throw error;
  }
}

function readClusterFile(file: string): string {
  const text = readNamedFile(file, CLUSTER_FILE_BYTES_MAX);
  const shortage = findHeapShortage(text);
  if (shortage === null) return text;
  throw new UsageError(
    `${file} is too large: ${shortage}`,
    `export one virtual host at a time, or ${MORE_HEAP}`,
  );
}

/** False for a path that cannot be examined, because the file may be there. */
export function isMissingFile(file: string): boolean {
  try {
    return statSync(file, { throwIfNoEntry: false }) === undefined;
  } catch {
    return false;
  }
}

/** False for a path that cannot be examined; reading it reports the reason. */
export function isFolder(file: string): boolean {
  try {
    return statSync(file).isDirectory();
  } catch {
    return false;
  }
}
