// A map ranks by what can happen at any length, and neither luck nor the order of a matrix picks a tick time.
import { expect, test } from 'vitest';
import { getHeading } from '../../../sim/output/words/create-answer.ts';
import { createCell, range } from '../../reports/sweep-sample.ts';
import { recommend } from '../../../sim/analysis/sweep/recommendation.ts';
import { findLead } from '../../../sim/analysis/sweep/measures.ts';
import { seriousColumns } from '../../../sim/analysis/scorecard/run-order.ts';
import type { Exposure, SweepCell } from '../../../sim/analysis/sweep/sweep.ts';
import { parse } from '../../../sim/inputs/load.ts';
import { readTraits } from '../../../sim/runs/read-traits.ts';
import { buildSweepAnswer } from '../../../sim/output/comparison/answer-of-sweep.ts';
import { mapWrittenRuns } from '../../../sim/output/sweep/map-rows.ts';
import { formatMapCell } from '../../../sim/output/sweep/map-outcomes.ts';
import { formatCellFigures } from '../../../sim/output/sweep/map-figures.ts';
import type { LengthMap } from '../../../sim/analysis/result/length-map.ts';
import { explainPassedOver } from '../../../sim/output/comparison/map-headline.ts';
import { createRuns } from '../scorecard/create-runs.ts';
import { flatten } from '../../../sim/output/document/blocks.ts';
import { listMapRemains } from '../../../sim/output/document/comparison.ts';
import { renderTerminal } from '../../../sim/output/document/terminal/render-terminal.ts';
import { describeMap } from '../../../sim/commands/run/documents/length-map.ts';
import { weighFix } from '../../../sim/commands/run/map/weigh-fix.ts';
import { mergeScorecards } from '../../../sim/analysis/scorecard/scorecard.ts';

function expose(lost: Exposure, ticktimeS = 60): Partial<SweepCell> {
  const [scenario] = parse(`name: x\nnodes: [a, b, c]\nnet_ticktime: ${ticktimeS}s\n`);
  const exposure = seriousColumns.map((column) => (column === 'lost' ? lost : 'never'));
  return { ...readTraits(scenario!, undefined), exposure, values: { net_ticktime: `${ticktimeS}s` } };
}

function exposeToSplit(cell: Partial<SweepCell>): Partial<SweepCell> {
  return { ...cell, exposure: cell.exposure!.with(seriousColumns.indexOf('ends'), 'sometimes') };
}

test.each([
  ['no loss beats a loss at some lengths', [{ wait: range(90) }, expose('never')], [{}, expose('sometimes')]],
  ['a short tick does not win by a narrower race', [{}, expose('sometimes')], [{}, expose('never', 20)]],
  ['nor by smaller amounts', [{ lost: 600 }, expose('always', 30)], [{ lost: 200 }, expose('always', 10)]],
  [
    'a clearly smaller certain loss beats a rival that never stays partitioned',
    [{ lost: 200 }, exposeToSplit(expose('always'))],
    [{ lost: 600 }, expose('always')],
  ],
  [
    'but an equal one does not',
    [{ lost: 200 }, expose('always')],
    [{ lost: 200 }, exposeToSplit(expose('always'))],
  ],
  ['a short tick wins by ending a certain loss', [{}, expose('never', 20)], [{ lost: 9 }, expose('always')]],
  [
    'a long tick pays with its outage',
    [{ wait: range(80) }, expose('never', 90)],
    [{ wait: range(160) }, expose('never', 120)],
  ],
  ['it does not win by luck in a race', [{}, expose('sometimes')], [{}, expose('never', 120)]],
  ['a tie goes to the default', [{}, expose('never')], [{}, expose('never', 120)]],
  ['any other tie ignores the order', [{}, { values: { x: 1, y: 2 } }], [{}, { values: { y: 1, x: 2 } }]],
] as const)('%s', (_, best, other) => {
  const cells = [createCell('best', best[0], best[1]), createCell('other', other[0], other[1])];
  for (const order of [cells, cells.toReversed()])
    expect(order[recommend(order)[0]!.cell]!.name).toBe('best');
});

test.each([
  [10, [10, 60, 150], null],
  [10, [10], 'lost'],
  [60, [10, 60, 150], 'lost'],
])('against a certain loss, a tick of %i s that can lose at %j s leads by %s', (ticktimeS, lengths, lead) => {
  const at = (seconds: readonly number[]) => ({
    exposedLengths: seriousColumns.map((column) => (column === 'lost' ? seconds : [])),
  });
  const own = createCell('own', {}, { ...expose('sometimes', ticktimeS), ...at(lengths) });
  const rival = createCell('rival', { lost: 9 }, { ...expose('always'), ...at([60, 150]) });
  expect(findLead(own, rival)).toBe(lead);
});

test.each([
  [true, 'Inconclusive', /never noticed.* Try a longer partition/],
  [false, 'Recommended', /^Use slow/],
])('without a map, a winner whose cluster did not react (%s) is %s', (isUndisturbed, label, words) => {
  const fault = { noun: 'partition', needsDetection: true };
  const cells = [
    createCell('slow', {}, { fault, isUndisturbed }),
    createCell('quick', { lost: 5 }, { fault }),
  ];
  const answer = buildSweepAnswer({
    cells,
    recommendations: recommend(cells),
    problems: [],
    worst: null,
  });
  expect([answer.label, getHeading(answer)]).toEqual([label, expect.stringMatching(words)]);
  expect([answer.do_this !== null, answer.table!.rows.some(({ role }) => role === 'advice')]).toEqual([
    !isUndisturbed,
    !isUndisturbed,
  ]);
});

test.each([
  [20, 'lower'],
  [120, 'higher'],
])('a row that looks better with a tick time of %i s is not called a tie', (ticktimeS, word) => {
  const cells = [
    createCell('default', {}, expose('sometimes')),
    createCell('lucky', {}, expose('never', ticktimeS)),
    createCell('worst', { lost: 9 }, expose('always')),
  ];
  const { columns, rows } = mapWrittenRuns(cells);
  const map = {
    fault: 'partition',
    columns: [60, 150].map((seconds) => ({ ...columns[0]!, seconds })),
    rows: rows.map((row) => ({
      ...row,
      cells: [...(row.name === 'lucky' ? row : rows[2]!).cells, ...row.cells],
    })),
  };
  const answer = buildSweepAnswer({
    cells,
    recommendations: recommend(cells),
    problems: [],
    worst: null,
    mapped: { map, contenders: cells },
  });
  expect(answer.remarks).toEqual([expect.stringMatching(`"lucky" looks better.*a ${word} net_ticktime`)]);
});

test.each([
  [[6, 18, 16], []],
  [[14, 18, 16], [1]],
])('on a map, 4 to 8 refusals against %j have the losers %j', (counts, losers) => {
  const cells = [[4, 8, 4], counts].map((own) => {
    const cell = createCell(String(own), {}, expose('never'));
    return { ...cell, scorecards: own.map((refused) => ({ ...cell.scorecards[0]!, refused })) };
  });
  expect(recommend(cells)[0]!.losers).toEqual(losers);
});

test('messages that only the winner of a split-brain had weigh as lost', () => {
  const lucky = createCell('lucky', {});
  const cells = [
    { ...lucky, scorecards: lucky.scorecards.map((run) => ({ ...run, atStake: 48 })) },
    createCell('unlucky', { lost: 2 }),
  ];
  expect(recommend(cells)).toMatchObject([{ cell: 1, losers: [0] }]);
  expect(mapWrittenRuns(cells).rows.map((row) => formatMapCell(row.cells[0], 'meaning'))).toEqual([
    '48 lost if the other side of a split-brain wins',
    '2 lost',
  ]);
});

/** One row, with these losses at 10 s, 20 s and so on. */
function mapLosses(label: string, losses: readonly number[]): LengthMap {
  const { columns, rows } = mapWrittenRuns(losses.map((lost) => createCell(label, { lost })));
  return {
    fault: 'partition',
    columns: losses.map((_, nth) => ({ ...columns[0]!, isWritten: false, seconds: 10 * (nth + 1) })),
    rows: [{ ...rows[0]!, isFix: label === 'fix', cells: rows.flatMap(({ cells }) => cells) }],
  };
}

test.each([
  ['lost', 'Way out.'],
  ['outage', 'Claim. Way out.'],
] as const)('what remains has the lengths of the map, beside a claim about "%s"', (measure, rest) => {
  const claims = [
    { kind: 'remains', measure, text: 'Claim. Way out.', way_out: 'Way out.', value: 1, runs: [] } as const,
  ];
  expect(listMapRemains(mapLosses('fix', [0, 1, 1, 0]), { claims })).toEqual([
    expect.stringContaining('partition of 20 to 30 s'),
    rest,
  ]);
});

test('a placement in which the fix was not run says nothing about what remains', () => {
  const moved = { ...mapLosses('autoheal', [1, 1]), where: 'on elm', weakRow: 0, changesChoice: false };
  expect(listMapRemains({ ...mapLosses('fix', [0, 0]), placements: [moved] }, {})).toEqual([]);
});

function printMap(map: LengthMap): string {
  return renderTerminal(flatten(describeMap(map, [0])), { proseColumns: 80 });
}

test('a map that is too wide joins lengths with the same outcome, and keeps their worst figures', () => {
  const map = mapLosses('pause_minority, 60s', [0, 0, 0, 900, 100, 0, 0, 300]);
  const rows = ['a', 'b', 'c', 'd'].map((name) => ({ ...map.rows[0]!, label: `${name} pause_minority` }));
  expect(printMap({ ...map, rows: [...map.rows, ...rows] })).toMatch(
    /40-50 s.*\n> pause_minority, 60s .* 900 \/ /,
  );
});

test('a map that is a little too wide stays one table', () => {
  const map = mapLosses('pause_minority, 60s', [0, 900, 0, 100, 0, 300]);
  const rows = ['a', 'b', 'c', 'd'].map((name) => ({ ...map.rows[0]!, label: `${name} pause_minority` }));
  const out = printMap({ ...map, rows: [...map.rows, ...rows] });
  expect(out.match(/Partition of/g)).toHaveLength(1);
  expect(out).toContain(' 900/');
});

test('a cell that was not run is never joined with a clean one, or shown as one', () => {
  const map = mapLosses('autoheal', [0, 0, 7]);
  const [row] = map.rows;
  const out = printMap({ ...map, rows: [{ ...row!, cells: row!.cells.with(0, undefined) }] });
  expect(out).toMatch(/^> autoheal +- +0 \/ \S+( s)? +7 \/ /m);
  expect(out.replaceAll(/\s+/g, ' ')).toContain('- not run');
});

const OUTAGE = { seconds: 132.4, end: 'recovered' } as const;

test.each([
  [{ lost: 1_243, outage: OUTAGE }, '1,243 / 132 s'],
  [{ unconfirmed: 5, outage: OUTAGE }, '0+ / 132 s'],
  [{ dropped: 12, outage: OUTAGE }, '12 dropped / 132 s'],
  [{ lost: 2, atStake: 48, outage: OUTAGE }, '48 at risk / 132 s'],
  [{ lost: 3, ends: ['partitioned'], outage: OUTAGE }, '3 / 132 s!'],
  [{ ends: ['partitioned'], outage: { seconds: 300, end: 'never' } }, '0 / split'],
  [{ outage: { seconds: 300, end: 'never' } }, '0 / stall'],
] as const)('a cell with %j reads "%s"', (figures, text) => {
  expect(formatCellFigures({ scorecard: createRuns(figures)[0]! })).toBe(text);
});

test.each([
  ['cluster_partition_handling=pause_minority', 'Least bad', 'the fix'],
  ['cluster_partition_handling=pause_minority', 'Recommended', 'the choice'],
  ['cluster_partition_handling=autoheal', 'Least bad', 'both'],
  ['net_ticktime=30s', 'Least bad', 'both'],
])('with the fix %s for a choice that is %s, the answer advises %s', (change, label, advised) => {
  const [winner] = parse(
    'name: x\nnodes: [a, b, c]\nmatrix: { cluster_partition_handling: [autoheal, ignore] }',
  );
  const cells = [
    createCell('own', { lost: label === 'Least bad' ? 2 : 0 }),
    createCell('rival', { lost: 90 }),
  ];
  const facts = { cells, recommendations: recommend(cells), problems: [], worst: null };
  expect(buildSweepAnswer(facts).label).toBe(label);
  const weighed = weighFix(facts, winner!, { set: [change] });
  const { do_this: advice, table } = buildSweepAnswer({ ...facts, ...weighed });
  const hasChoice = advised !== 'the fix';
  expect([advice !== null, table!.rows[0]!.role === 'advice']).toEqual([hasChoice, hasChoice]);
  expect(weighed !== null).toBe(advised !== 'the choice');
});

test.each([
  [{}, 0],
  [{ ends: ['partitioned'] } as const, 1],
])('a row that splits looks better only if the chosen one splits as often: %j', (ending, sentences) => {
  const split = { outcomes: [{ outcome: 'partitioned', runs: 8, interval: { from: 0, to: 1 } }] } as const;
  const cells = [createCell('own', {}), createCell('split', {}, split)];
  const { columns, rows } = mapWrittenRuns(cells);
  const partitioned = { ends: ['partitioned'] } as const;
  const runs = [
    createRuns(partitioned, ending, { unconfirmed: 5 }),
    createRuns(partitioned, partitioned, {}),
  ];
  const map = {
    fault: 'partition',
    columns: [10, 60, 150].map((seconds) => ({ ...columns[0]!, seconds })),
    rows: rows.map((row, nth) => ({
      ...row,
      cells: runs[nth]!.map((scorecard) => ({ ...row.cells[0]!, scorecard: mergeScorecards([scorecard]) })),
    })),
  };
  expect(explainPassedOver({ map, contenders: cells }, recommend(cells)[0]!)).toHaveLength(sentences);
});
