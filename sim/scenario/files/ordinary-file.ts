/**
 * Reads text files. A file that another file names has to be an ordinary one: a pipe may never deliver data, and a
 * device may never end. `named-file.ts` reads the files that a user names.
 */
import { closeSync, fstatSync, openSync, readFileSync, statSync } from 'node:fs';
import { createDecoder, decodeLeniently } from './decode-text.ts';
import { noteFileRead } from './files-read.ts';
import { formatNumber } from '../../text/phrases.ts';

/** Error for a file that was not read. The message is half a sentence about the file: `this is a folder`. */
export class UnreadableError extends Error {
  constructor(
    message: string,
    readonly isFolder = false,
  ) {
    super(message);
    this.name = 'UnreadableError';
  }
}

const reasons: Readonly<Record<string, string>> = {
  ENOENT: 'no such file',
  ENOTDIR: 'no such file',
  EACCES: 'permission denied',
  EPERM: 'permission denied',
  ELOOP: 'too many levels of symbolic links',
  ENAMETOOLONG: 'file name too long',
};

/** Text of `file`. Throws UnreadableError if this is not an ordinary file of at most `bytesMax` bytes. */
export function readOrdinaryFile(file: string, bytesMax: number, decode = decodeText): string {
  try {
    // Check before opening, because opening a pipe or device can itself block forever.
    const stats = statSync(file);
    if (stats.isDirectory()) throw new UnreadableError('it is a directory', true);
    if (!stats.isFile()) throw new UnreadableError('it is not a regular file');
    noteFileRead(file);
    const descriptor = openSync(file, 'r');
    try {
      const { size } = fstatSync(descriptor);
      if (size > bytesMax)
        throw new UnreadableError(
          `it is ${formatNumber(size)} bytes long, but the limit is ${formatNumber(bytesMax)}`,
        );
      return decode(readFileSync(descriptor));
    } finally {
      closeSync(descriptor);
    }
  } catch (error) {
    if (error instanceof UnreadableError) throw error;
    throw new UnreadableError(describeFileError(error));
  }
}

/** The text of a file, or why it was not read. `reason` is half a sentence about the file: `permission denied`. */
export type ReadAttempt =
  | { readonly text: string }
  | { readonly text: null; readonly isFolder: boolean; readonly reason: string };

/** Reads a file that a search has found or another file names. It never opens a pipe or a device. */
export function tryReadOrdinaryFile(file: string, bytesMax: number, decode = decodeText): ReadAttempt {
  try {
    return { text: readOrdinaryFile(file, bytesMax, decode) };
  } catch (error) {
    if (!(error instanceof UnreadableError)) throw error;
    return { text: null, isFolder: error.isFolder, reason: error.message };
  }
}

/** An error of the file system in plain words, such as `no such file`. */
export function describeFileError(error: unknown): string {
  const { code, message } = error as NodeJS.ErrnoException;
  return reasons[code ?? ''] ?? message;
}

/** Throws UnreadableError for invalid bytes, because a name in another encoding would be misread. */
export function decodeText(bytes: Uint8Array): string {
  const decoder = createDecoder(bytes, { fatal: true });
  let text: string;
  try {
    text = decoder.decode(bytes);
  } catch (error) {
    if (!(error instanceof TypeError)) throw error;
    const [valid = ''] = decodeLeniently(bytes).split('\uFFFD', 1);
    const line = valid.split('\n').length;
    throw new UnreadableError(
      `it is not valid ${decoder.encoding.toUpperCase()} (see line ${line}): save it as UTF-8`,
    );
  }
  // Binary files, and UTF-16 without a byte order mark, can be valid UTF-8 that is full of NULs.
  if (text.includes('\0')) throw new UnreadableError('it is not UTF-8 text: save it as UTF-8');
  return text.includes('\n') ? text : text.replaceAll('\r', '\n');
}
