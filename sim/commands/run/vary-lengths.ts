/** What follows the seeds of a single configuration: other lengths of its fault. These runs decide no exit code. */
import { missesFault } from '../../analysis/result/skipped-steps.ts';
import type { TriedVariation } from '../../analysis/result/measured-run.ts';
import type { MeasuredSweep } from '../../analysis/sweep/sweep.ts';
import { describeOwnRun } from '../../runs/fault-lengths.ts';
import type { Rounds } from '../../runner/rounds.ts';
import { RUN_BUDGET, type VariationBudget } from '../../runs/aim-variations.ts';
import { applyVariation, planVariations, recordVariation } from '../../fixes/trials/try-variations.ts';
import type { RunPlan } from './plan.ts';
import type { SeedSet } from './seed-set.ts';

/** `--seeds` multiplies the aimed runs up to this factor. */
const FACTOR_MAX = 10;
/** More runs of the same length would only hide each other in a map. */
const SEEDS_MAX = 20;

/** Returns all runs of the configuration, or undefined if no other was made. `seeds` is the option `--seeds`. */
export function* varyLengths(
  { cells }: MeasuredSweep,
  { sets, rerun }: RunPlan,
  seeds = 1,
): Rounds<readonly TriedVariation[] | undefined> {
  const set = sets[0]!;
  const factor = Math.min(seeds, FACTOR_MAX);
  const searched = set.worstAnswer?.variations ?? [];
  const known = searched.filter(
    ({ seed, isResized, aim }) =>
      isResized || aim !== undefined || set.runs.every((run) => run.seed !== seed),
  );
  // The search for advice has tried some seeds already.
  const lastSeed = Math.max(set.plan.firstSeed, ...searched.map(({ seed }) => seed));
  const further = yield* tryOtherLengths(set, lastSeed, {
    aimed: RUN_BUDGET.aimed * factor,
    endsPerSeed: 1,
    asWritten: 0,
    messages: RUN_BUDGET.messages * factor,
  });
  if (known.length + further.length === 0) return undefined;
  const { name: configuration } = cells[0]!;
  const all = [...listWrittenRuns(set, rerun), ...known, ...further];
  const identify = ({ seed, faultSeconds, aim }: TriedVariation): string =>
    JSON.stringify([seed, faultSeconds, aim]);
  return [...new Map(all.map((run) => [identify(run), { ...run, configuration }])).values()];
}

/** The worst comes first, since the variations are compared with it. */
function listWrittenRuns(set: SeedSet, rerun: RunPlan['rerun']): readonly TriedVariation[] {
  const { fault, faultSeconds } = describeOwnRun(set.plan.scenario);
  const worst = set.runs.filter(({ seed }) => seed === set.worstSeed);
  return [...worst, ...set.runs.slice(0, SEEDS_MAX)].map(({ seed, scorecard }) => ({
    configuration: '',
    fault,
    faultSeconds,
    isResized: false,
    seed,
    scorecard,
    command: rerun(set, seed),
  }));
}

function* tryOtherLengths(
  { plan }: SeedSet,
  seed: number,
  budget: VariationBudget,
): Rounds<readonly TriedVariation[]> {
  const jobs = (yield* planVariations(plan.scenario, seed, budget)).flatMap((variation) => {
    const scenario = applyVariation(plan.scenario, variation);
    return scenario === null ? [] : { variation, scenario };
  });
  const tried: TriedVariation[] = [];
  yield {
    scenarios: jobs.map(({ scenario }) => scenario),
    onRun: (nth, run) => {
      if (run !== null && !missesFault(run.result, { failures: [] }))
        tried.push(recordVariation(plan, jobs[nth]!.variation, run.result));
    },
  };
  return tried;
}
