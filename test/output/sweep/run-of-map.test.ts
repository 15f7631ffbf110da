// A cell of a map has the worst figures of all seeds, and opens one run. The two must never be shown as one.
import { expect, expectTypeOf, test } from 'vitest';
import type { Scorecard, WorstScorecard } from '../../../sim/analysis/result/measured-run.ts';
import { selectShownFigures } from '../../../sim/analysis/sweep/map-outcomes.ts';
import { writeAnswer } from '../../../sim/output/document/json/write-answer.ts';
import { buildMapRow } from '../../../sim/output/sweep/map-rows.ts';
import { describeBeyondRun } from '../../../sim/output/sweep/other-seeds.ts';
import { createRuns } from '../../analysis/scorecard/create-runs.ts';
import { sampleSweep } from '../../reports/sweep-sample.ts';

const COLUMN = { seconds: 30, seeds: 2, isWritten: true, isRanked: true, hasLightTraffic: false };

/** The last of the runs is the worst. */
function buildRow(scorecards: readonly Scorecard[]) {
  const worst = {
    seed: scorecards.length,
    scorecard: scorecards.at(-1)!,
    why: 'Why.',
    set: [],
    command: 'run',
  };
  const runs = scorecards.map((scorecard, nth) => ({ seed: nth + 1, scorecard }));
  return buildMapRow({ name: 'ignore', label: 'ignore', isFix: false }, [
    { runs, seeds: COLUMN.seeds, worst },
  ]);
}

test('the run of a cell has its own figures, and those of other seeds are named as such', () => {
  const [cell] = buildRow(createRuns({ stuck: 163 }, { lost: 76 })).cells;
  expect(selectShownFigures(cell)!.scorecard).toMatchObject({ lost: 76, stuck: 0 });
  expect(describeBeyondRun(cell!)).toBe('Worse in other seeds: 163 stuck (seed 1).');
  expectTypeOf<WorstScorecard>().not.toExtend<Scorecard>();
});

test('a seed that could not run is not worse than the run of its cell', () => {
  const [cell] = buildRow(createRuns({ lost: 76 })).cells;
  expect(cell!.scorecard.isIncomplete).toBe(true);
  expect(describeBeyondRun(cell!)).toBe('');
});

test('messages at stake are named, in the run of the cell and in another seed', () => {
  const [clean, lossy] = createRuns({}, { lost: 9 });
  const atStake = { ...clean!, atStake: 66 };
  const describe = (...runs: Scorecard[]): string => describeBeyondRun(buildRow(runs).cells[0]!);
  expect(describe(clean!, atStake)).toMatch(/^In this run: 66 lost if the other side/);
  expect(describe(atStake, lossy!)).toMatch(
    /^Worse in other seeds: 66 lost if the other side.* \(seed 1\)\.$/,
  );
});

test('a cell never hides a worse kind of outcome than its run has', () => {
  const [cell] = buildRow(createRuns({ lost: 3 }, { stuck: 163 })).cells;
  expect(selectShownFigures(cell)!.scorecard.lost).toBe(3);
});

test('in JSON, a cell that was not run differs from one whose runs could not be made', () => {
  const names = { name: 'ignore', label: 'ignore', isFix: false };
  const rows = [buildMapRow(names, [{ runs: [], seeds: 2, worst: null }, undefined])];
  const map = { fault: 'partition', columns: [COLUMN, COLUMN], rows };
  const { length_map: written } = writeAnswer({ ...sampleSweep().answer, length_map: map });
  expect(written!.rows[0]).toMatchObject({ cells: [null, null], not_run: [1] });
});

test('in JSON, a cell has the scorecard of all seeds and the command of the worst', () => {
  const rows = [buildRow(createRuns({ stuck: 163 }, { lost: 76 }))];
  const map = { fault: 'partition', columns: [COLUMN], rows };
  const { length_map: written } = writeAnswer({ ...sampleSweep().answer, length_map: map });
  expect(written!.rows[0]!.cells).toEqual([
    {
      scorecard: expect.objectContaining({ lost: 76, stuck: 163 }),
      seed: 2,
      why: 'Why.',
      set: [],
      command: 'run',
    },
  ]);
});
