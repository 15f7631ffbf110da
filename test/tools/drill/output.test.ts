// A drill keeps the useful lines of an application that prints without end.
import { expect, test } from 'vitest';
import { extractLastWords } from '../../../sim/tools/drill/last-words.ts';
import { Output } from '../../../sim/tools/drill/output.ts';

function saidAfter(...chunks: readonly (string | Buffer)[]): string {
  const output = new Output();
  for (const chunk of chunks) output.add(Buffer.from(chunk));
  return extractLastWords(output.text());
}

const flood = Array.from({ length: 2_000 }, (_, nth) => `polling ${nth}\n`).join('');

test('a flood of lines hides neither the first line of an application nor its last error', () => {
  expect(saidAfter('reads shop.json\n', flood, flood, flood, 'done\n')).toBe(
    'reads shop.json\npolling 1999\ndone',
  );
  expect(saidAfter('starts\n', flood, 'TypeError: no orders\n', flood, flood)).toBe(
    'starts\nTypeError: no orders\npolling 1999',
  );
});

test('the output of an application may have colours, and bytes that are not UTF-8', () => {
  expect(saidAfter('\u001b[31mFehler\u001b[0m: ', Buffer.from('größe\r\n', 'latin1'))).toBe(
    'Fehler: gr\uFFFD\uFFFDe',
  );
  expect(saidAfter('grö', 'ße\n')).toBe('größe');
});

test('the last words of a Python program name its own lines, not those of libraries', () => {
  const trace = `Traceback (most recent call last):
  File "/shop/service.py", line 4, in <module>
    connect()
    ^^^^^^^^^
  File "/usr/lib/python3/dist-packages/pika/connection.py", line 451, in connect
    raise error
pika.exceptions.AMQPConnectionError
`;
  expect(saidAfter(trace).split('\n')).toEqual([
    'Traceback (most recent call last):',
    '  File "/shop/service.py", line 4, in <module>',
    '    connect()',
    'pika.exceptions.AMQPConnectionError',
  ]);
});
