// The comparison of the records of `npm run bench -- net`.
import { expect, test } from 'vitest';
import { listCases } from '../../bench/net/cases.ts';
import { compareRecords } from '../../bench/net/compare.ts';
import { bundledPaths } from '../../bench/shared/bundled-file.ts';

const run = {
  journal: 'a1',
  totals: { scorecard: { lost: 3, duplicates: 0 } },
  problems: { 'lost:worker': { size: 3 } },
  order: ['lost:worker', 'wait:shop'],
};

test('only the runs that both records have are compared, whatever the order of fields or the rounding', () => {
  const reordered = { ...run, totals: { scorecard: { duplicates: 0, lost: 3 + 1e-12 } } };
  expect(compareRecords({ a: run, b: run }, { b: reordered, c: {} })).toEqual({
    compared: 1,
    unpaired: 2,
    differences: [],
  });
});

test('a changed count, a missing or new problem and another order are listed by kind', () => {
  const changed = {
    ...run,
    totals: { scorecard: { lost: 4, duplicates: 0 } },
    problems: { 'stuck:worker': { size: 3 } },
    order: run.order.toReversed(),
  };
  expect(compareRecords({ a: run }, { a: changed }).differences).toEqual([
    { kind: 'totals', name: 'a', path: 'scorecard.lost', before: 3, after: 4 },
    { kind: 'problems', name: 'a', path: 'lost:worker', before: { size: 3 }, after: undefined },
    { kind: 'problems', name: 'a', path: 'stuck:worker', before: undefined, after: { size: 3 } },
    { kind: 'order', name: 'a', path: '', before: run.order, after: changed.order },
  ]);
});

test('the 40 scenarios whose advice is recorded exist', () => {
  const cases = bundledPaths.flatMap((file) => listCases(file, 1));
  expect(cases.filter(({ mode }) => mode === 'advised')).toHaveLength(40);
});
