import { expect, test } from 'vitest';
import { listMeasureRows } from '../../../sim/output/document/measures.ts';
import { readScorecard } from '../../../sim/commands/test/stored-scorecard.ts';
import { buildScorecardTable } from '../../../sim/output/scorecard/scorecard-table.ts';

test('an outage that ends in some runs says in how many it does not', () => {
  const ended = readScorecard({});
  const endless = { ...ended, outage: { seconds: 20, end: 'never' } } as const;
  const table = buildScorecardTable([
    { name: 'some', runs: [ended, endless, endless] },
    { name: 'all', runs: [endless, endless] },
  ]);
  expect(listMeasureRows(table)[0]!.cells.map(({ text }) => text)).toEqual([
    'no end in 2 runs',
    'never ends',
  ]);
});
