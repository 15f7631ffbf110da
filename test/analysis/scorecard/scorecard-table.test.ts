// A row has the worst of each column over its runs. Columns that are zero throughout are left out.
import { expect, test } from 'vitest';
import { buildScorecardTable } from '../../../sim/output/scorecard/scorecard-table.ts';
import { describeOtherRuns } from '../../../sim/output/scorecard/scorecard-words.ts';
import type { TriedVariation } from '../../../sim/analysis/result/measured-run.ts';
import { describeTable } from '../../../sim/output/document/tried-changes.ts';
import { renderTerminal } from '../../../sim/output/document/terminal/render-terminal.ts';
import { createRuns } from './create-runs.ts';

test('a table shows the worst figures, and counts bad endings', () => {
  const before = createRuns(
    { lost: 1214, ends: ['partitioned'] },
    { lost: 3, outage: { seconds: 122, end: 'recovered' }, ends: ['queue_down', 'partitioned'] },
    { ends: ['partitioned'] },
  );
  const { title, columns, rows } = buildScorecardTable([
    { name: 'before', runs: before },
    { name: 'after', runs: createRuns({}, {}, {}) },
  ]);
  expect([title, ...columns]).toEqual(['Worst of 3 runs', 'lost', 'outage', 'ends']);
  expect(rows.map(({ cells }) => cells.map(({ text }) => text))).toEqual([
    ['1,214', '122 s', 'queue down in 1, partitioned in 3'],
    ['0', 'none', 'healthy'],
  ]);
});

test('a run that hit a limit gives no all-clear', () => {
  const { rows } = buildScorecardTable([{ name: 'cut', runs: createRuns({}, { isIncomplete: true }) }]);
  expect(rows[0]!.cells[0]!.text).toBe('≥ 0');
});

test('other runs count under each serious impact, as in the table', () => {
  const runs = createRuns(
    { lost: 9, stuck: 1 },
    { lost: 2 },
    { stuck: 5 },
    { ends: ['queue_down'] },
    { refused: 3 },
  );
  const others = runs.map(
    (scorecard, nth) =>
      ({ scorecard, fault: 'partition', faultSeconds: 10 + nth, isResized: true }) as TriedVariation,
  );
  expect(describeOtherRuns(others)).toBe(
    '5 runs, partitions of 10 to 14 s: messages lost in 2, queue down in 1, stuck in 2',
  );
});

test('other seeds that hit a limit give no all-clear either', () => {
  const others = createRuns({}, { isIncomplete: true }).map((scorecard) => ({ scorecard }) as TriedVariation);
  expect(describeOtherRuns(others)).toBe('2 other seeds: stopped by a limit in 1');
  expect(describeOtherRuns(others.slice(0, 1))).toBe('1 other seed: nothing lost');
});

test('a table that is too wide keeps the figures of a row on one line', () => {
  const wide = { unconfirmed: 870, stuck: 1598, refused: 10, duplicates: 19, ends: ['partitioned'] } as const;
  const table = buildScorecardTable([
    { name: 'as written', runs: createRuns(wide, { outage: { seconds: 127, end: 'recovered' } }) },
    { name: '+ quorum queue, every address', runs: createRuns({}, {}), role: 'advice' },
  ]);
  expect(`\n${renderTerminal(describeTable(table))}`).toMatchInlineSnapshot(`
    "
    Worst of 2 runs         as written  > + quorum queue, every address
    messages stuck               1,598                                0
    messages unconfirmed           870                                0
    messages refused                10                                0
    duplicates                      19                                0
    longest outage               127 s                             none
    partitioned at the end    in 1 run                               no
    "
  `);
  expect(renderTerminal(describeTable(table), { columns: 120 }).trimEnd().split('\n')).toHaveLength(3);
});
