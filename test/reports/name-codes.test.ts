import seedrandom from 'seedrandom';
import { expect, test } from 'vitest';
import { decodeNames, encodeNames } from '../../reports/data/name-codes.ts';

const ASCII = Array.from({ length: 128 }, (_, code) => String.fromCharCode(code));

test('each pair of ASCII characters is decoded as it was', () => {
  const text = ASCII.flatMap((first) => ASCII.map((second) => first + second)).join(' ');
  expect(decodeNames(encodeNames(text))).toBe(text);
});

test('random sequences of declarations, names and control characters are decoded as they were', () => {
  const random = seedrandom('names');
  const tokens = [
    'function ',
    ' ',
    '(',
    '=',
    '\0',
    '\x16',
    '\x7f',
    'ee',
    'te',
    '$e',
    'et',
    'eee',
    'tee',
    '$9e',
    'eet',
    '$99',
  ];
  const text = Array.from({ length: 50_000 }, () => tokens[Math.floor(random() * tokens.length)]).join('');
  expect(decodeNames(encodeNames(text))).toBe(text);
});

test('functions that differ only in their consecutive names become the same text', () => {
  const encoded = encodeNames('function eab(){}\nfunction tab(){eab()}\nfunction nab(){tab()}');
  const [, second, third] = encoded.split('\n');
  expect(second).toBe(third);
});
