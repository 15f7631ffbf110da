import { expect, test } from 'vitest';
import { renderOtherRuns } from '../../reports/risk/other-runs.ts';
import { classifyRun } from '../../reports/risk/run-marks.ts';
import { listRiskRanges } from '../../sim/output/scorecard/risk-ranges.ts';
import type { Scorecard } from '../../sim/analysis/scorecard/scorecard.ts';
import type { TriedVariation } from '../../sim/analysis/result/measured-run.ts';
import { createRuns } from '../analysis/scorecard/create-runs.ts';
import { tabulateOtherRuns } from '../../sim/output/scorecard/other-runs-table.ts';

function vary(configuration: string, faultSeconds: number, run: Partial<Scorecard> = {}): TriedVariation {
  const scorecard = createRuns(run)[0]!;
  const command = `run ${configuration} ${faultSeconds}`;
  return { configuration, fault: 'partition', faultSeconds, isResized: true, seed: 1, scorecard, command };
}

/** The risks of the marks, by grid, row and column. */
function readGrids(picture: ReturnType<typeof renderOtherRuns>) {
  const split = (text: string, tag: string) => text.split(`<${tag}`).slice(1);
  return split(picture === false ? '' : picture.text, 'tbody').map((grid) =>
    split(grid, 'tr')
      .filter((row) => row.includes('<td'))
      .map((row) => split(row, 'td').map((cell) => cell.match(/(?<=<button[^>]* risk-)\w+/g)?.join() ?? '')),
  );
}

test('without a fix, each variation is a mark in the column of its length', () => {
  const runs = [
    vary('', 120),
    vary('', 60),
    vary('', 60, { lost: 807 }),
    vary('', 70, { ends: ['partitioned'] }),
  ];
  expect(readGrids(renderOtherRuns(undefined, runs))).toEqual([[['none,lost', 'ends', 'none']]]);
  expect(renderOtherRuns(undefined, runs.slice(0, 1))).toBe(false);
});

test('the runs of a fix stand as written beside fixed, by place and length, with figures and commands', () => {
  const compare = (
    fault: string,
    seconds: number,
    before: Partial<Scorecard>,
    after: Partial<Scorecard>,
  ) => ({
    fault,
    fault_seconds: seconds,
    before: vary('written', seconds, before),
    after: vary('fixed', seconds, after),
  });
  const runs = [
    compare('a partition of 80 s', 80, { lost: 807 }, {}),
    compare('a partition of 20 s', 20, { dropped: 3 }, { ends: ['partitioned'] }),
    { ...compare('a partition of 20 s on mq2', 20, { stuck: 9 }, {}), is_elsewhere: true as const },
  ];
  const picture = renderOtherRuns(tabulateOtherRuns(runs, false), [vary('', 5), vary('', 6)]);
  expect(readGrids(picture)).toEqual([
    [
      ['dropped', 'lost'],
      ['stuck', ''],
    ],
    [
      ['ends', 'none'],
      ['none', ''],
    ],
  ]);
  expect(picture && picture.text).toMatch(/807 lost[^<]*<code>run written 80<[^]*<code>run fixed 80</);
});

test('a mark gives no all-clear to a run that did not finish or recover', () => {
  const runs = createRuns({ isIncomplete: true }, { outage: { seconds: 9, end: 'never' } }, { refused: 1 });
  expect(runs.map(classifyRun)).toEqual(['unknown', 'endless', 'minor']);
});

test('a good run leaves no hole in a window, and distant safe lengths leave the rest untried', () => {
  const ranges = listRiskRanges([
    ...[20, 50, 52, 67].map((seconds) => vary('a', seconds)),
    ...[55, 80].map((seconds) => vary('a', seconds, { lost: 9 })),
    vary('a', 85, { dropped: 1 }),
    vary('a', 120, { isIncomplete: true }),
  ]);
  expect(
    ranges.map((each) => [each.outcome, each.fromSeconds, each.toSeconds, each.affectedRuns, each.runs]),
  ).toEqual([
    ['safe', 20, 20, 0, 1],
    ['untried', 20, 50, 0, 0],
    ['safe', 50, 52, 0, 2],
    ['untried', 52, 55, 0, 0],
    ['lost', 55, 80, 2, 3],
    ['untried', 80, 85, 0, 0],
    ['at_risk', 85, 85, 1, 1],
    ['untried', 85, 120, 0, 0],
    ['unknown', 120, 120, 1, 1],
  ]);
});
