/** Finds the recovery and the fix for one run: reduces it, searches, confirms at full size, and measures the fix. */
import { summedKinds, failureKinds } from '../analysis/result/problem-order.ts';
import type { Scenario } from '../scenario/model.ts';
import { hasOwnGuesses } from '../scenario/series.ts';
import { formatChange } from './edits/change.ts';
import type { Edits } from './edits/edit.ts';
import { adviseOnFix } from './advice/advise.ts';
import { type FixContext, listPatchedMoves, recordRun } from './advice/context.ts';
import { findWorseCase } from './advice/worse-run.ts';
import { isWorseRun } from './search/compare.ts';
import { chooseFix } from './search/choose-fix.ts';
import { type CheckedRun, type ProblemLimit, listProblemLimits } from './search/goals.ts';
import { type FullSize, createFullSizeCase } from './search/full-size.ts';
import {
  type ReductionTools,
  type ScenarioReduction,
  endsAlike,
  reduceScenario,
  scaleLimits,
} from './search/reduction.ts';
import { measureTotals } from './search/sizes.ts';
import { listUndoMoves } from './search/undo.ts';
import { createExtender } from './large-clusters/extend-edits.ts';
import { hasLostRace } from './measures/lost-race.ts';
import { isLargeRun } from './measures/needs-fix.ts';
import { hasLostRoute, needsRecovery } from './recovery/end-state.ts';
import type { RecoveryOutcome } from './recovery/plan.ts';
import { RECOVERY_EFFORT, planRecovery } from './recovery/recover.ts';
import { SafetyGate } from './safety/safety-gate.ts';
import type { FixSearchOptions } from './search-request.ts';
import { type Pausing, performSteps } from './trials/perform-steps.ts';
import { type ScenarioRunner, type Steps, Trials, type TriedRun } from './trials/trials.ts';
import type { FoundFix } from './found-fix.ts';
import { listVariedRuns } from './advice/varied-runs.ts';
import { type PlannedSeeds, planCheckSeeds } from '../runs/check-seeds.ts';

type WrittenRun = Pick<FixContext, 'scenario' | 'run'> & {
  readonly runner: ScenarioRunner;
  readonly options: FixSearchOptions;
};

/** Null if a limit has ended the run. */
export function* fixRun(
  scenario: Scenario,
  run: CheckedRun,
  tools: ReductionTools,
  options: FixSearchOptions,
): Pausing<FoundFix | null> {
  if (run.result.verdict === 'unknown') return null;
  const runner = tools.createRunner(scenario);
  const limits = listProblemLimits(scenario, run, options.goal ?? 'hardening');
  const present = summedKinds.filter(
    (each) => each !== 'expectations' && limits.some(({ kind, isPresent }) => isPresent && kind === each),
  );
  const reduction = runner.representatives ? null : yield* reduceScenario(scenario, run, present, tools);
  const recovery = yield* recoverRun({ scenario, run, runner, options }, reduction);
  if (recovery?.plan) options.onRecovery?.(recovery.plan);
  const { check = chooseCheck(scenario, options) } = options;
  const hasRecovery = Boolean(recovery?.plan);
  const written = { scenario, run, runner, options: { ...options, check, hasRecovery } };
  const context = reduction
    ? yield* searchReduced(written, reduction, limits)
    : yield* searchAsWritten(written, limits);
  const { trials } = context.fix.searcher;
  return { ...(yield* performSteps(measureFix(context), trials, runner)), recovery };
}

function chooseCheck(scenario: Scenario, { variationsMax }: FixSearchOptions): PlannedSeeds | null {
  const isAlone = variationsMax === undefined && Object.keys(scenario.matrix).length === 0;
  return isAlone ? planCheckSeeds(scenario) : null;
}

/** Plans the recovery. It only uses a reduction that has all queues, because a plan names those that it rescues. */
export function* recoverRun(
  written: WrittenRun,
  reduction: ScenarioReduction | null,
): Pausing<RecoveryOutcome | null> {
  const { result } = written.run;
  const { onlyPrevention, effort = 1, madeTrials } = written.options;
  const reduced = reduction?.changes && endsAlike(result, reduction.run.result) ? reduction : null;
  const { scenario, run, runner } = reduced ?? written;
  // A large run is not probed for a lost route, because that repeats it twice, without fast-forward.
  if (onlyPrevention === true || !(needsRecovery(result) || (hasLostRoute(result) && !isLargeRun(run))))
    return null;
  const trials = new Trials(scenario, run, runner.read, RECOVERY_EFFORT * effort, madeTrials);
  const steps = planRecovery(trials, runner.command, hasOwnGuesses(scenario) ? 'traffic' : 'nothing');
  const planned = yield* performSteps(steps, trials, { ...runner, onProgress: undefined });
  if (reduced === null || planned.plan === null) return planned;
  const set = [...reduced.changes!.map(formatChange), ...planned.plan.set];
  return { plan: { ...planned.plan, set, reduction: reduced.savings } };
}

function* searchAsWritten(
  written: WrittenRun,
  limits: readonly ProblemLimit[],
  toFullSize?: (reduced: Trials) => FullSize,
): Pausing<FixContext> {
  const { scenario, run, runner, options } = written;
  const { effort, madeTrials, listFindings, goal = 'hardening', undo = [] } = options;
  const trials = new Trials(scenario, run, runner.read, effort, madeTrials);
  const steps = chooseFix(trials, new SafetyGate(trials, listFindings), {
    limits,
    check: options.check ?? null,
    variationsMax: options.variationsMax,
    fullSize: toFullSize?.(trials),
    hardens: goal === 'hardening',
    proposed: listUndoMoves(scenario, undo),
  });
  return { ...written, fix: yield* performSteps(steps, trials, runner) };
}

/** Searches the reduced scenario. If the fix is worse or cannot be run at full size, it searches again there. */
function* searchReduced(
  written: WrittenRun,
  reduction: ScenarioReduction,
  limits: readonly ProblemLimit[],
): Pausing<FixContext> {
  const { scenario, run, runner, options } = written;
  const extend = reduction.changes === null ? createExtender(reduction, written) : (edits: Edits) => edits;
  const trials = new Trials(scenario, run, runner.read, Infinity, options.madeTrials);
  const { fix } = yield* searchAsWritten(
    {
      ...reduction,
      options: { ...options, check: options.check && { ...options.check, scenario: reduction.scenario } },
    },
    scaleLimits(limits, run.result, reduction.run.result),
    (small) => ({
      limits,
      each: createFullSizeCase(trials, extend, () => void (small.hasSkippedRuns = true)),
    }),
  );
  const reduced = { ...reduction, extend };
  const plan = listPatchedMoves(fix);
  if (plan.length === 0) return { ...written, fix, reduced };
  trials.progress = fix.searcher.trials.progress;
  const confirmed = yield* performSteps(trials.test(extend(fix.searcher.complete(plan))), trials, runner);
  return confirmed === null || isWorse(run, confirmed.run)
    ? yield* searchAsWritten(written, limits)
    : { ...written, fix, reduced: { ...reduced, confirmed } };
}

/** True if the total of a failure is worse. Waits, refusals and a lost race are ignored: a good fix can have them. */
function isWorse(before: TriedRun, after: TriedRun): boolean {
  const sizes = {
    ...measureTotals(after.result, before.result),
    ...(hasLostRace(after) && { partitioned: 0 }),
  };
  return isWorseRun(measureTotals(before.result), sizes, failureKinds);
}

function* measureFix(context: FixContext): Steps<Omit<FoundFix, 'recovery'>> {
  const { reduced, ...whole } = context;
  const worse = yield* findWorseCase(context);
  const advice = yield* adviseOnFix(context, worse);
  return {
    set: advice?.patch?.set ?? [],
    scenario: whole.scenario,
    written: { run: whole.run, record: recordRun(whole, whole) },
    advice,
    variations: yield* listVariedRuns(context),
    areVariationsRepeatable: reduced?.changes !== null,
    worse: worse?.found ?? null,
  };
}
