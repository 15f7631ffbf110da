/**
 * Reads text files. A file that another file names has to be an ordinary one: a pipe may never deliver data, and a
 * device may never end. `named-file.ts` reads the files that a user names.
 */
import { closeSync, fstatSync, openSync, readFileSync, statSync } from 'node:fs';
import { noteFileRead } from './files-read.ts';
import { formatThousands } from '../text/format-thousands.ts';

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

/** The file can be opened, but its bytes are not text in a supported encoding. */
class EncodingError extends UnreadableError {}

const reasons: Readonly<Record<string, string>> = {
  ENOENT: 'no such file',
  ENOTDIR: 'no such file',
  EACCES: 'permission denied',
  EPERM: 'permission denied',
  ELOOP: 'too many levels of symbolic links',
  ENAMETOOLONG: 'file name too long',
};

/** Text of `file`. Throws UnreadableError if this is not an ordinary file of at most `bytesMax` bytes. */
export function readOrdinaryFile(file: string, bytesMax: number): string {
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
          `it is ${formatThousands(size)} bytes long, but the limit is ${formatThousands(bytesMax)}`,
        );
      return decodeText(readFileSync(descriptor));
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
  | { readonly text: null; readonly obstacle: 'folder' | 'encoding' | 'other'; readonly reason: string };

/** Reads a file that a search has found or another file names. It never opens a pipe or a device. */
export function tryReadOrdinaryFile(file: string, bytesMax: number): ReadAttempt {
  try {
    return { text: readOrdinaryFile(file, bytesMax) };
  } catch (error) {
    if (!(error instanceof UnreadableError)) throw error;
    if (error instanceof EncodingError) return { text: null, obstacle: 'encoding', reason: error.message };
    return { text: null, obstacle: error.isFolder ? 'folder' : 'other', reason: error.message };
  }
}

/** An error of the file system in plain words, such as `no such file`. */
export function describeFileError(error: unknown): string {
  const { code, message } = error as NodeJS.ErrnoException;
  return reasons[code ?? ''] ?? message;
}

const marks = [
  { bytes: [0xff, 0xfe], encoding: 'utf-16le' },
  { bytes: [0xfe, 0xff], encoding: 'utf-16be' },
] as const;

const LINE_FEED = 10;

/** Decodes UTF-8, or UTF-16 with a byte order mark. In other encodings, names would be wrong. */
export function decodeText(bytes: Uint8Array): string {
  const marked = marks.find(({ bytes: [first, second] }) => bytes[0] === first && bytes[1] === second);
  const encoding = marked?.encoding ?? 'utf-8';
  const text = tryDecode(bytes, encoding);
  if (text === undefined) {
    const place = marked ? '' : ` (see line ${findInvalidLine(bytes)})`;
    throw new EncodingError(`it is not valid ${encoding.toUpperCase()}${place}: save it as UTF-8`);
  }
  // UTF-16 without a byte order mark looks like UTF-8 with a NUL beside each letter.
  if (text.includes('\0')) throw new EncodingError('it is not UTF-8 text: save it as UTF-8');
  return text.includes('\n') ? text : text.replaceAll('\r', '\n');
}

function tryDecode(bytes: Uint8Array, encoding: string): string | undefined {
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes);
  } catch (error) {
    if (error instanceof TypeError) return undefined;
    throw error;
  }
}

/** Line with the first invalid byte. No UTF-8 character spans a line feed, so each line can be checked separately. */
function findInvalidLine(bytes: Uint8Array): number {
  let from = 0;
  for (let line = 1; ; line++) {
    const feed = bytes.indexOf(LINE_FEED, from);
    if (feed < 0 || tryDecode(bytes.subarray(from, feed), 'utf-8') === undefined) return line;
    from = feed + 1;
  }
}
