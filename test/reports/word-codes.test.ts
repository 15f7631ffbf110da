import { expect, test } from 'vitest';
import { decodeWords, encodeWords } from '../../reports/data/word-codes.ts';

const generateWord = (index: number): string =>
  `word${index.toString().replaceAll(/\d/g, (digit) => 'abcdefghij'[Number(digit)]!)}`;
const manyWords = Array.from({ length: 5_000 }, (_, index) => generateWord(index)).join(' ');

test.each([
  ['no text', ''],
  ['no repeated word', '\n\nqueue\n'],
  ['repeated words', 'const queueLength = queue.length;\n\n'.repeat(6)],
  [
    'both cases',
    'Queue queue listQueues AQueue class x.lengthen x.lengthQueue x.lengthqueue a[0] '.repeat(6),
  ],
  ['more words than codes', `${manyWords}\n`.repeat(6)],
])('a text with %s is decoded as it was', (_, text) => {
  expect(decodeWords(encodeWords(text))).toBe(text);
});

test('a frequent word takes one byte', () => {
  expect(encodeWords('queue '.repeat(100))).toHaveLength('600\nqueue\n\n'.length + 2 * 100);
});

test('a word keeps its code in the plural and inside a name', () => {
  expect(encodeWords('queue aQueue queues '.repeat(10))).toHaveLength(
    '200\nqueue\n\n'.length + 10 * '# a# #s '.length,
  );
});

test('text beyond ASCII is refused, because its bytes would be read as codes', () => {
  expect(() => encodeWords('é')).toThrow('only ASCII');
});
