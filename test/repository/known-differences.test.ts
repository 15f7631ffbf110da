// Promise: a task of the bench fails on a new difference and on one that has gone, and on no other.
import { expect, test } from 'vitest';
import { experimentNames } from '../../bench/conformance/experiment-files.ts';
import { listNews, readKnownDifferences } from '../../bench/shared/known-differences.ts';

const known: Parameters<typeof listNews>[0] = [
  { reason: 'a race', cases: { a: ['x'], b: ['y'] } },
  { reason: 'a limit', cases: { a: ['z'] } },
];

test.each<[string, Record<string, string[]>, string[]]>([
  ['known differences are no news', { a: ['z', 'x'], b: ['y'], c: [] }, []],
  ['nor are those of a case that did not run', { b: ['y'] }, []],
  ['one that is known of another case is new', { b: ['x', 'y'], c: ['y'] }, ['new b x', 'new c y']],
  ['one that a case no longer has is gone', { a: ['x'], b: [] }, ['gone a z', 'gone b y']],
])('%s', (_, found, expected) => {
  const news = listNews(known, new Map(Object.entries(found)));
  expect(news.map(({ kind, name, difference }) => `${kind} ${name} ${difference}`)).toEqual(expected);
});

test('with other seeds or fewer checks, only a new difference is news', () => {
  expect(listNews(known, new Map([['b', ['x']]]), { isVaried: true })).toEqual([
    { kind: 'new', name: 'b', difference: 'x' },
  ]);
});

test('a difference needs a reason', () => {
  expect(() =>
    readKnownDifferences('{ answers: [], conformance: [], pairs: [{ cases: { a: [x] } }] }'),
  ).toThrow('reason');
});

test('each listed experiment exists, since one that never runs could never go', () => {
  const listed = readKnownDifferences().conformance.flatMap(({ cases }) => Object.keys(cases));
  expect(experimentNames()).toEqual(expect.arrayContaining(listed));
});
