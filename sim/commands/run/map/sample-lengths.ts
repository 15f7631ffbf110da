/** Makes the runs of a map. They decide no exit code. */
import type { PlannedSet } from '../../../runner/plan.ts';
import { compareRuns, type RankedRun, rankRun } from '../../../analysis/sweep/ranked-run.ts';
import { weighStake } from '../../../analysis/sweep/measures.ts';
import type { Rounds } from '../../../runner/rounds.ts';
import { stageLength } from './stage-length.ts';
import { reread } from '../../../fixes/edits/reread.ts';
import { tryIfValid, toRereadOptions, formatChange } from '../../../fixes/edits/change.ts';
import type { FaultPlacement } from '../../../fixes/trials/placements.ts';
import { formatReplayCommand } from '../../../engine/replay.ts';
import { missesFault } from '../../../analysis/result/skipped-steps.ts';
import type { RunResult } from '../../../analysis/result/result.ts';
import { SECOND_US } from '../../../time.ts';
import type { LengthSample } from '../../../output/sweep/map-rows.ts';
import { countSeeds, type PlannedColumn } from './plan-columns.ts';

/** A sample for each of `plans` and `columns`, in one round. */
export function* sampleLengths(
  plans: readonly PlannedSet[],
  columns: readonly PlannedColumn[],
  placement?: FaultPlacement,
): Rounds<readonly (readonly LengthSample[])[]> {
  const rows = plans.map((plan) => columns.map((column) => startSample(plan, column, placement)));
  const jobs = rows.flat().flatMap(({ jobs: own }) => own);
  yield {
    scenarios: jobs.map(({ scenario }) => ({ ...scenario, stopsAt: 'causes' })),
    getSeed: (nth) => jobs[nth]!.seed,
    getRerun: (nth) => jobs[nth]!.rerun,
    onRun: (nth, run) => {
      if (run !== null && !missesFault(run.result, { failures: [] })) jobs[nth]!.add(run.result);
    },
  };
  return rows.map((row) => row.map(({ sample }) => sample));
}

function startSample(
  { scenario: written, file, firstSeed }: PlannedSet,
  column: PlannedColumn,
  placement?: FaultPlacement,
) {
  const seeds = countSeeds(column, written);
  const sample = { runs: [] as RankedRun[], seeds, worst: null as LengthSample['worst'] };
  const staged = column.isWritten
    ? []
    : stageLength(written, Math.round(column.seconds! * SECOND_US), column.hasLightTraffic);
  const changes = staged && [...staged, ...(placement?.place(written) ?? [])];
  const scenario = changes && tryIfValid(() => reread(written, changes));
  if (changes === null || scenario === null) return { sample, jobs: [] };
  const { allowUnmodelled = false } = written.source;
  const jobs = Array.from({ length: seeds }, (_, nth) => {
    const seed = firstSeed + nth;
    const rerun = (own = file): string =>
      formatReplayCommand({ file: own, seed, ...toRereadOptions(written, changes), allowUnmodelled });
    const add = (result: RunResult): void => {
      const run = rankRun(result);
      if (sample.runs.every((other) => compareRuns(weigh(run), weigh(other)) < 0))
        sample.worst = {
          seed,
          scorecard: run.scorecard,
          set: changes.map(formatChange),
          command: rerun(),
          why: result.answer.why,
        };
      sample.runs.push(run);
    };
    return { scenario, seed, rerun, add };
  });
  return { sample, jobs };
}

function weigh(run: RankedRun): RankedRun {
  return { ...run, scorecard: weighStake(run.scorecard) };
}
