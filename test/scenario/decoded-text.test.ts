// A file gives the same scenario in every encoding that it marks. A file in an unmarked encoding is refused.
import { describe, expect, test } from 'vitest';
import { decodeText } from '../../sim/scenario/files/ordinary-file.ts';

const text = 'name: größe\nnodes: [a]\n';
const utf16 = Buffer.from(`\uFEFF${text}`, 'utf16le');

describe('encodings of scenario files', () => {
  test.each<[string, Uint8Array]>([
    ['from UTF-8', Buffer.from(text)],
    ['with a byte order mark', Buffer.from(`\uFEFF${text}`)],
    ['from UTF-16 as Windows marks it', utf16],
    ['from UTF-16 with the bytes the other way round', Buffer.from(utf16).swap16()],
    ['with carriage returns alone', Buffer.from(text.replaceAll('\n', '\r'))],
  ])('a scenario file reads the same %s', (_, bytes) => {
    expect(decodeText(bytes)).toBe(text);
  });
});

test.each<[string, Uint8Array, RegExp]>([
  ['a Western code page', Buffer.from(`# x\n${text}`, 'latin1'), /^it is not valid UTF-8 \(see line 2\)/],
  ['a fault on the last line', Buffer.from('a\nb\nß', 'latin1'), /line 3\)/],
  ['UTF-16 without a mark', Buffer.from(text, 'utf16le'), /not UTF-8 text|not valid UTF-8/],
  ['half a character of UTF-16', utf16.subarray(0, 7), /not valid UTF-16LE/],
  ['an archive', Buffer.from([0x50, 0x4b, 3, 4, 0, 0]), /not UTF-8 text/],
])('a scenario file in an unknown encoding is refused: %s', (_, bytes, reported) => {
  expect(() => decodeText(bytes)).toThrow(reported);
});
