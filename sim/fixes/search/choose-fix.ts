/**
 * Finds the fix for one run: the required steps, the choices that are left to the user, and optional hardening against
 * other faults. `choose-steps.ts` finds each step.
 */
import { practices, standardPractices } from '../../catalog/rules/practices.ts';
import { type SummedKind, failureKinds } from '../../analysis/result/problem-order.ts';
import type { Plan } from '../candidates/complete.ts';
import { isAboutFailover } from '../candidates/standard-setup.ts';
import type { Edits } from '../edits/edit.ts';
import type { SafetyGate } from '../safety/safety-gate.ts';
import type { Steps, Trials } from '../trials/trials.ts';
import { type FixStep, StepChooser, listMoves } from './choose-steps.ts';
import { isWorseRun, spoilsFix } from './compare.ts';
import { type FixCase, createOwnCase } from './fix-case.ts';
import type { FullSize } from './full-size.ts';
import { type ProblemLimit, isFailure, selectForOtherRuns } from './goals.ts';
import { listChoices } from './offers.ts';
import { type RunCases, listOtherFaults, prepareRunCases } from './run-cases.ts';
import { FixSearcher } from './searcher.ts';
import { fixCosts, omitIdle, weighSteps } from './weigh-steps.ts';

export interface ChosenFix {
  readonly searcher: FixSearcher;
  readonly cases: RunCases;
  readonly limits: readonly ProblemLimit[];
  /** Runs a fix at full size. Only given if the scenario is a reduced one. */
  readonly fullSize?: FullSize | undefined;
  /** The required steps. */
  readonly steps: readonly FixStep[];

  /** The optional steps, and the other faults that they were run in. Null if hardening was not asked for. */
  readonly hardening: { readonly steps: readonly FixStep[]; readonly faults: readonly FixCase[] } | null;
  /** Changes against the remaining damage that only the user can decide on, such as a longer TTL. */
  readonly choices: readonly FixStep[];
}

interface FixRequest {
  readonly limits: readonly ProblemLimit[];
  readonly hardens: boolean;
  /** Runs a fix at full size. Only given if the scenario is a reduced one. */
  readonly fullSize?: FullSize | undefined;
  readonly proposed: Plan;
  readonly variationsMax?: number | undefined;
}

export function* chooseFix(trials: Trials, gate: SafetyGate, request: FixRequest): Steps<ChosenFix> {
  const { limits, fullSize, proposed } = request;
  const cases = yield* prepareRunCases(trials, createOwnCase(trials), limits, request.variationsMax);
  const searcher = new FixSearcher(trials, cases.own, gate, { proposed, longer: cases.longer });

  // Steps 1 to 3: fix the user's run, then its variations, then any damage that those steps add to the user's run.
  const chooser = new StepChooser(searcher);
  yield* chooser.fix(limits);
  const ofOwnRun = [...chooser.steps];
  const others = cases.others.filter(({ check }) => check !== 'longer_run');
  // Each further step means that all runs are made again, so the runs that are most likely to need one come first.
  const unlike = others.filter((each) => each.check !== undefined || cases.worse.includes(each));
  for (const some of [unlike, others]) yield* chooser.cover(selectForOtherRuns(limits), some);
  yield* fixCosts(searcher, chooser, limits, others);
  yield* chooser.fix(limits);
  // Step 4: fix what only shows at full size.
  const ofFullSize = fullSize ? yield* selectForFullSize(searcher, chooser.plan, limits, fullSize) : [];
  if (fullSize) yield* chooser.fix(ofFullSize, fullSize.each);
  const further = yield* omitHarmful(searcher, listMoves(ofOwnRun), chooser.steps.slice(ofOwnRun.length));
  const weighed = yield* weighSteps(searcher, [...ofOwnRun, ...further], limits, others);
  const harmless = yield* omitHarmful(searcher, [], weighed);
  const steps = yield* omitIdle(searcher, harmless, chooser.steps, limits, others);

  // Choices are not offered against waits, because a shorter wait does not justify changing the application.
  const choosing = new StepChooser(searcher, { base: listMoves(steps), offer: listChoices });
  yield* choosing.fix(limits.filter(({ kind }) => kind !== 'wait' && kind !== 'late'));
  if (fullSize)
    yield* choosing.fix(yield* selectForFullSize(searcher, choosing.plan, limits, fullSize), fullSize.each);

  // Hardening is skipped if the user's fault needs no fix, because its steps would read as that fix.
  const isDamaged = steps.length > 0 || cases.failsElsewhere;
  const hardens = request.hardens && isDamaged;
  const risks = hardens ? listKnownRisks(searcher, listMoves(steps)) : [];
  const faults = hardens ? listOtherFaults(trials) : [];
  const hardening = request.hardens
    ? { faults, steps: yield* harden(searcher, steps, risks, limits, faults) }
    : null;

  return { searcher, cases, limits, fullSize, steps, hardening, choices: choosing.steps };
}

/**
 * The problems to search for at full size. Splits are left out, because one run cannot judge a race, and waits, because
 * they do not depend on the rate. So is what the reduced run still has, where the same offers have already failed.
 */
function* selectForFullSize(
  searcher: FixSearcher,
  plan: Plan,
  limits: readonly ProblemLimit[],
  fullSize: FullSize,
): Steps<readonly ProblemLimit[]> {
  const skipped = new Set<SummedKind>(['partitioned', 'wait', 'late']);
  for (const limit of limits) if (yield* searcher.isLeft(plan, limit)) skipped.add(limit.kind);
  return fullSize.limits.filter(({ kind }) => !skipped.has(kind));
}

/** Drops steps, the last one first, until the user's run is no worse with them than with `base` alone. */
function* omitHarmful(
  searcher: FixSearcher,
  base: Plan,
  steps: readonly FixStep[],
): Steps<readonly FixStep[]> {
  const before = (yield* searcher.measure(base, searcher.own, 'lost'))!;
  const written = (yield* searcher.measure([], searcher.own, 'lost'))!;
  function* harms(some: readonly FixStep[]): Steps<boolean> {
    const after = yield* searcher.measure([...base, ...listMoves(some)], searcher.own, 'lost');
    if (after === null) return true;
    return base.length === 0 ? isWorseRun(before, after, failureKinds) : spoilsFix(written, before, after);
  }
  if (steps.length === 0 || !(yield* harms(steps))) return steps;
  for (const step of steps.toReversed()) {
    const others = steps.filter((each) => each !== step);
    if (!(yield* harms(others))) return others;
  }
  return yield* omitHarmful(searcher, base, steps.slice(0, -1));
}

/**
 * Lists the missing practices whose lack is a known risk. Unless a node or a link fails, only practices for consumers
 * apply.
 */
function listKnownRisks(searcher: FixSearcher, plan: Plan): Plan {
  const { scenario } = searcher.trials;
  if (scenario.chaos.length === 0) return [];
  const risks: Edits[] = [];
  for (const name of standardPractices) {
    const { preventsKnownRisk, hardensWithoutFailover, signs = [] } = practices[name];
    // Practices that need a cluster are skipped for a single node, because adding nodes is a separate decision.
    const needsCluster = signs.includes('queue_failed') && scenario.nodes.length === 1;
    if (!preventsKnownRisk || needsCluster || !(hardensWithoutFailover || isAboutFailover(scenario)))
      continue;
    const taken = searcher.complete([...plan, ...risks]);
    const isMade = ({ target, changes }: Edits[number]): boolean =>
      searcher.complete([...plan, ...risks, searcher.parts[name]]).every((edit) => edit.target !== target) ||
      taken.some(
        (edit) => edit.target === target || edit.changes.some(({ path }) => path === changes[0]!.path),
      );
    const missing = searcher.parts[name].filter((edit) => !isMade(edit));
    if (missing.length > 0) risks.push(missing);
  }
  return risks;
}

/** Adds steps for the known risks, and then for the problems that the usual faults of `survives` still cause. */
function* harden(
  searcher: FixSearcher,
  steps: readonly FixStep[],
  risks: Plan,
  limits: readonly ProblemLimit[],
  faults: readonly FixCase[],
): Steps<readonly FixStep[]> {
  const base = listMoves(steps);
  const ofRisks: FixStep[] = [];
  for (const move of risks)
    if (yield* searcher.isSafe([...base, ...listMoves(ofRisks), move])) ofRisks.push({ moves: [move] });
  const chooser = new StepChooser(searcher, { base: [...base, ...listMoves(ofRisks)], hardens: true });
  const goal = limits.flatMap((limit) => {
    if (limit.kind === 'wait' && limit.isExpected) return limit;
    const isTolerated = limit.isExpected ? limit.isTolerated : (size: number) => size === 0;
    return isFailure(limit) ? { ...limit, isTolerated } : [];
  });
  yield* chooser.cover(goal, faults);
  if (ofRisks.length + chooser.steps.length > 0) yield* chooser.fix(limits);
  return yield* omitHarmful(searcher, base, [...ofRisks, ...chooser.steps]);
}
