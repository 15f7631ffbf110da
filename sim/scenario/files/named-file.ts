/**
 * Reads the files that a user names on the command line or in a call of the library: ordinary files, `-` and
 * `/dev/stdin` for standard input, named pipes, and `<(command)` of a shell. Data that can be read only once is kept,
 * because several readers may ask for the same file.
 */
import { closeSync, createReadStream, existsSync, openSync, readFileSync, readSync, statSync } from 'node:fs';
import path from 'node:path';
import type { Readable } from 'node:stream';
import { noteFileRead } from './files-read.ts';
import { decodeText, readOrdinaryFile, UnreadableError, describeFileError } from './ordinary-file.ts';
import { resolveStoredPath } from './user-path.ts';
import { formatNumber } from '../../text/phrases.ts';

const STDIN = 0;
const CHUNK_BYTES = 65_536;
const LARGE_CHUNK_BYTES = 1_048_576;
const NAP_MS = 5;

/** Names of standard input. */
const stdinNames: ReadonlySet<string> = new Set(['-', '/dev/stdin', '/dev/fd/0', '/proc/self/fd/0']);

/** The data of pipes and devices that were read, by their names. */
const kept = new Map<string, Buffer>();

/** The contents of `file`. Throws UnreadableError if it exceeds `bytesMax` bytes or is not text. */
export function readNamedFile(file: string, bytesMax: number): string {
  const stream = readStreamBytes(file, bytesMax);
  return stream === null ? readOrdinaryFile(file, bytesMax) : decodeText(stream);
}

/** The bytes of `file`. Only a pipe is limited to `pipedBytesMax`, because it may never end. */
export function readNamedBytes(file: string, pipedBytesMax: number): Buffer {
  return readStreamBytes(file, pipedBytesMax) ?? readFileSync(file);
}

/** Opens a file that may not fit into memory; `-` is `input`. The stream reports a file that cannot be read. */
export function openNamedFile(file: string, input?: Readable): Readable {
  noteFileRead(file);
  return file === '-'
    ? (input ?? process.stdin)
    : createReadStream(file, { highWaterMark: LARGE_CHUNK_BYTES });
}

/** The data of a pipe or a device. Null: `file` is something else, or is not there. Throws UnreadableError. */
function readStreamBytes(file: string, bytesMax: number): Buffer | null {
  // Callers read an ordinary file themselves.
  noteFileRead(file);
  if (!isStream(file)) {
    if (isDescriptor(file) && !existsSync(file))
      throw new UnreadableError('this file descriptor is not open: npx only forwards standard input (-)');
    return null;
  }
  const name = stdinNames.has(file) ? '-' : path.resolve(file);
  const bytes = kept.get(name) ?? readBytes(name, bytesMax);
  kept.set(name, bytes);
  return bytes;
}

/** True if the data of `file` can be read only once. Other devices than standard input may never end. */
export function isStream(file: string): boolean {
  if (file === '-') return true;
  try {
    const stats = statSync(file);
    return stats.isFIFO() || stats.isSocket() || (stats.isCharacterDevice() && stdinNames.has(file));
  } catch {
    return false;
  }
}

/** The folder in which a scenario names other files. For a scenario from a pipe, this is the current folder. */
export function findScenarioFolder(file: string): string {
  return file === '-' || isDescriptor(file) ? '.' : path.dirname(file);
}

/** The file that a scenario names as `written`, relative to the current folder. It need not exist. */
export function locateBesideScenario(scenario: string, written: string): string {
  const folder = findScenarioFolder(scenario);
  return path.join(folder, resolveStoredPath(written, folder)).replaceAll(path.sep, '/');
}

/** The name by which a scenario can load `file`, which must be in its folder or below it. */
export function findLoadablePath(scenario: string, file: string): string | undefined {
  if ([scenario, file].some((each) => isStream(each) || isDescriptor(each))) return undefined;
  const relative = path.relative(path.dirname(scenario), file);
  const steps = relative.split(path.sep);
  return steps[0] === '..' || path.isAbsolute(relative) ? undefined : steps.join('/');
}

/** True for the names under which a system shows open files, such as `/dev/fd/63`. */
function isDescriptor(file: string): boolean {
  return /^\/(?:dev|proc)\//.test(file);
}

function readBytes(name: string, bytesMax: number): Buffer {
  const parts: Buffer[] = [];
  let length = 0;
  try {
    const descriptor = name === '-' ? STDIN : openSync(name, 'r');
    try {
      for (let part = readNextPart(descriptor); part.length > 0; part = readNextPart(descriptor)) {
        parts.push(part);
        length += part.length;
        if (length > bytesMax)
          throw new UnreadableError(`it exceeds the limit of ${formatNumber(bytesMax)} bytes`);
      }
    } finally {
      if (descriptor !== STDIN) closeSync(descriptor);
    }
  } catch (error) {
    throw error instanceof UnreadableError ? error : new UnreadableError(describeFileError(error));
  }
  return Buffer.concat(parts);
}

/** Waits for data. An empty part is the end. */
function readNextPart(descriptor: number): Buffer {
  const part = Buffer.allocUnsafe(CHUNK_BYTES);
  for (;;) {
    try {
      return part.subarray(0, readSync(descriptor, part));
    } catch (error) {
      const { code } = error as NodeJS.ErrnoException;
      if (code === 'EOF') return part.subarray(0, 0);
      if (code !== 'EAGAIN') throw error;
      // The writer is slower than this program. Node.js has no synchronous wait for data.
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, NAP_MS);
    }
  }
}
