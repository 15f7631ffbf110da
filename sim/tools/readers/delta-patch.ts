/** Patches a file without repeating what stays the same in it. */
import { createHash } from 'node:crypto';
import { deflateSync } from 'node:zlib';

/** The part of `after` from the first difference to the last, and the numbers of bytes before and after it. */
function findChangedBytes(before: Buffer, after: Buffer): { head: number; changed: Buffer; tail: number } {
  const shorter = Math.min(before.length, after.length);
  let head = 0;
  while (head < shorter && before[head] === after[head]) head += 1;
  let tail = 0;
  while (head + tail < shorter && before.at(-1 - tail) === after.at(-1 - tail)) tail += 1;
  return { head, changed: after.subarray(head, after.length - tail), tail };
}

/** A binary patch for `git apply`, which refers to the unchanged bytes by position. `path` starts at the repository. */
export function formatDeltaPatch(path: string, before: Buffer, after: Buffer): string {
  const name = (side: string): string => JSON.stringify(`${side}/${path}`);
  const hash = (bytes: Buffer): string =>
    createHash('sha1').update(`blob ${bytes.length}\0`).update(bytes).digest('hex');
  const header = `diff --git ${name('a')} ${name('b')}\nindex ${hash(before)}..${hash(after)}\nGIT binary patch\n`;
  return header + formatDelta(before, after) + formatDelta(after, before);
}

const INSERTED_BYTES_MAX = 127;
const LINE_BYTES_MAX = 52;
const LETTERS = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz';
const BASE_85 = `0123456789${LETTERS}!#$%&()*+-;<=>?@^_\`{|}~`;

/** The format is that of "Deltified representation" in gitformat-pack(5). */
function formatDelta(from: Buffer, to: Buffer): string {
  const { head, changed, tail } = findChangedBytes(from, to);
  const delta = Buffer.from([
    ...encodeSize(from.length),
    ...encodeSize(to.length),
    ...encodeCopy(0, head),
    ...splitBytes(changed, INSERTED_BYTES_MAX).flatMap((part) => [part.length, ...part]),
    ...encodeCopy(from.length - tail, tail),
  ]);
  // Without compression, the bytes do not depend on the version of zlib.
  const lines = splitBytes(deflateSync(delta, { level: 0 }), LINE_BYTES_MAX).map(
    (part) => `${LETTERS[part.length - 1]}${splitBytes(part, 4).map(encodeBase85).join('')}\n`,
  );
  return `delta ${delta.length}\n${lines.join('')}\n`;
}

function encodeSize(size: number): readonly number[] {
  return size < 0x80 ? [size] : [0x80 | (size & 0x7f), ...encodeSize(size >>> 7)];
}

/** Up to 16 MiB. */
function encodeCopy(offset: number, size: number): readonly number[] {
  const instruction = Buffer.alloc(8, 0xff);
  instruction.writeUInt32LE(offset, 1);
  instruction.writeUIntLE(size, 5, 3);
  return size === 0 ? [] : [...instruction];
}

function encodeBase85(group: Buffer): string {
  let text = '';
  for (let value = Buffer.concat([group], 4).readUInt32BE(); text.length < 5; value = Math.floor(value / 85))
    text = BASE_85[value % 85]! + text;
  return text;
}

function splitBytes(bytes: Buffer, size: number): readonly Buffer[] {
  return Array.from({ length: Math.ceil(bytes.length / size) }, (_, nth) =>
    bytes.subarray(nth * size, (nth + 1) * size),
  );
}
