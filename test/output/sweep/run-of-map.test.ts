// A cell of a map has the worst figures of all seeds, and opens one run. The two must never be shown as one.
import { expect, expectTypeOf, test } from 'vitest';
import type { Scorecard, WorstScorecard } from '../../../sim/analysis/result/measured-run.ts';
import { writeAnswer } from '../../../sim/output/document/json/write-answer.ts';
import { buildMapRow } from '../../../sim/output/sweep/map-rows.ts';
import { summariseMapRun } from '../../../sim/output/sweep/other-seeds.ts';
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
  const runs = scorecards.map((scorecard) => ({ scorecard }));
  return buildMapRow({ name: 'ignore', label: 'ignore', isFix: false }, [
    { runs, seeds: COLUMN.seeds, worst },
  ]);
}

test('the run of a cell has its own figures, and those of other seeds are named as such', () => {
  const [cell] = buildRow(createRuns({ stuck: 163 }, { lost: 76 })).cells;
  const [own, others] = summariseMapRun(cell!);
  expect(own).toMatch(/^76 lost\b/);
  expect(own).not.toContain('163');
  expect(others).toBe('Worse in other seeds: 163 stuck.');
  expectTypeOf<WorstScorecard>().not.toExtend<Scorecard>();
});

test('a seed that could not run is not worse than the run of its cell', () => {
  const [cell] = buildRow(createRuns({ lost: 76 })).cells;
  expect(cell!.scorecard.isIncomplete).toBe(true);
  expect(summariseMapRun(cell!)).toEqual([expect.stringMatching(/^76 lost\b/)]);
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
