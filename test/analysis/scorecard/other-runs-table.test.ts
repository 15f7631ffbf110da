import { expect, test } from 'vitest';
import type { Scorecard } from '../../../sim/analysis/result/measured-run.ts';
import { createRuns } from './create-runs.ts';
import { tabulateOtherRuns } from '../../../sim/output/scorecard/other-runs-table.ts';

type Pair = readonly [written: Partial<Scorecard>, fixed: Partial<Scorecard>];

function tabulate(...pairs: readonly Pair[]) {
  const record = (metrics: Partial<Scorecard>) => ({
    seed: 1,
    command: '',
    scorecard: createRuns(metrics)[0]!,
  });
  const runs = pairs.map(([written, fixed]) => ({
    fault: '',
    fault_seconds: 9,
    before: record(written),
    after: record(fixed),
  }));
  return tabulateOtherRuns(runs, false).rows.map(({ columns, before, after }) => [
    columns[0],
    before.value,
    after.value,
  ]);
}

test('a row counts runs, and the outage is the longest', () => {
  expect(
    tabulate(
      [
        { lost: 900, outage: { seconds: 40, end: 'recovered' } },
        { outage: { seconds: 12, end: 'recovered' } },
      ],
      [{ lost: 1, ends: ['partitioned'], outage: { seconds: 5, end: 'never' } }, { ends: ['partitioned'] }],
    ),
  ).toEqual([
    ['lost', 2, 0],
    ['ends', 1, 1],
    ['outage', null, 12],
  ]);
});

test('a few duplicates only get a row if the fix adds them', () => {
  expect(tabulate([{ lost: 5, duplicates: 1 }, { duplicates: 1 }])).toEqual([['lost', 1, 0]]);
  expect(tabulate([{ lost: 5 }, { duplicates: 1 }])).toContainEqual(['duplicates', 0, 1]);
});
