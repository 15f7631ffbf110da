/** Weighs what a fix costs each service against what it gains, over the user's run and the other runs. */
import { groupBy } from '../../kernel/get-or-insert.ts';
import {
  listGraver,
  failureKinds,
  findSummedKind,
  type SummedKind,
} from '../../analysis/result/problem-order.ts';
import { isDuration, type ProblemChange, rankProblem } from '../../analysis/result/problems.ts';
import type { Plan } from '../candidates/complete.ts';
import { type Steps, joinSteps } from '../trials/trials.ts';
import { type FixStep, type RunDemand, type StepNeed, listMoves } from './choose-steps.ts';
import { isRelief, isWorseRun, spoilsFix } from './compare.ts';
import type { FixCase } from './fix-case.ts';
import { CHECK_LIMITS, isFailure, type ProblemLimit } from './goals.ts';
import type { FixSearcher } from './searcher.ts';
import { measureSize } from './sizes.ts';
import { chooseStrategy } from './strategies.ts';
import { makeObjection } from '../safety/objections.ts';

interface RunChange extends ProblemChange {
  readonly each: FixCase;
}

function measureGrowth({ before, after }: ProblemChange): number {
  return measureSize(after) - measureSize(before);
}

/** True if a problem has grown by as much as it would have to shrink to justify a step. */
function isClearCost({ kind, before, after }: ProblemChange): boolean {
  const [from, to] = [measureSize(before), measureSize(after)];
  return to > from && isRelief(findSummedKind(kind) ?? 'refused', to, from);
}

/**
 * Lists the substantial problems that the plan causes or enlarges. One that it shrinks as much in other runs is left
 * out, because any change shifts the timing, and with it which runs have the problem. For the same reason,
 * one more run that ends partitioned is taken for a lost race.
 */
function* listCosts(
  searcher: FixSearcher,
  plan: Plan,
  cases: readonly FixCase[],
): Steps<readonly RunChange[]> {
  if (plan.length === 0) return [];
  const comparisons = yield* joinSteps(cases.map((each) => searcher.compare([], plan, each)));
  const changes = comparisons.flatMap((comparison, nth) =>
    [...(comparison?.gains ?? []), ...(comparison?.costs ?? [])].map((change) => ({
      ...change,
      each: cases[nth]!,
    })),
  );
  return [...groupBy(changes, ({ key }) => key).values()]
    .filter(
      (alike) =>
        alike.reduce((sum, change) => sum + measureGrowth(change), 0) >
        (alike[0]!.kind === 'partitioned' ? 1 : 0),
    )
    .flatMap((alike) => alike.filter(isClearCost));
}

/** Lists the problems that the fix itself causes in the other runs, each as a demand for a further step. */
export function* listCostDemands(
  searcher: FixSearcher,
  plan: Plan,
  limits: readonly ProblemLimit[],
  others: readonly FixCase[],
): Steps<readonly RunDemand[]> {
  const costs = yield* listCosts(searcher, plan, others);
  // Only a cost that occurs in several runs gets a step. Anything as serious as a loss has had its step already.
  const recurring = costs.filter((cost) => costs.some((other) => other !== cost && other.key === cost.key));
  // A bad ending is skipped, because one run cannot judge a race.
  const skipped = new Set<SummedKind>(['partitioned']);
  // Duplicates that the user's run still has have had the same offers there.
  for (const limit of limits.filter(({ kind }) => kind === 'duplicates'))
    if (yield* searcher.isLeft(plan, limit)) skipped.add(limit.kind);
  return recurring.map(({ kind, each }) => ({
    limits: limits.filter((one) => one.kind === findSummedKind(kind) && !skipped.has(one.kind)),
    cases: [each],
  }));
}

/** Drops the steps that harm the user's run, cost more than they gain, or gain nothing. Settles the strategy too. */
export function* weighSteps(
  searcher: FixSearcher,
  found: readonly FixStep[],
  limits: readonly ProblemLimit[],
  others: readonly FixCase[],
): Steps<readonly FixStep[]> {
  const cases = [searcher.own, ...others];
  const firstForOthers = found.findIndex(({ need }) => need?.each !== searcher.own);
  const ofOwnRun = firstForOthers === -1 ? found : found.slice(0, firstForOthers);
  const further = yield* omitHarmful(searcher, listMoves(ofOwnRun), found.slice(ofOwnRun.length));
  let steps = yield* chooseStrategy(searcher, [...ofOwnRun, ...further], cases);
  // Each problem is traced to a step in one run: where it grows most.
  const costs = groupBy(yield* listCosts(searcher, listMoves(steps), cases), ({ key }) => key).values();
  for (const cost of [...costs].map(findLargest))
    for (const step of steps.toReversed()) {
      if (!(yield* isTooCostly(searcher, steps, step, cost, limits))) continue;
      steps = omit(steps, step);
      searcher.refused.push({ edits: step.moves.flat(), objection: makeObjection('tooCostly') });
    }
  return yield* omitIdle(searcher, yield* omitHarmful(searcher, [], steps), found, limits, others);
}

/** Drops steps, the last one first, until the user's run is no worse with them than with `base` alone. */
export function* omitHarmful(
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
 * Drops the steps that gain nothing. `chosen` are the steps as they were found, each with a gain. A step is only
 * checked again if another was removed or changed, or if it is for another run and a later step may have replaced it.
 */
export function* omitIdle(
  searcher: FixSearcher,
  kept: readonly FixStep[],
  chosen: readonly FixStep[],
  limits: readonly ProblemLimit[],
  others: readonly FixCase[],
): Steps<readonly FixStep[]> {
  const isIntact = kept.length === chosen.length && kept.every((step, nth) => step === chosen[nth]);
  const needs = new Map<FixStep, StepNeed>();
  let steps = kept;
  for (const step of kept) {
    if (step.need === undefined) continue;
    const { each: needy, checked } = step.need;
    const isForOtherRun = others.includes(needy) || (checked !== undefined && needy !== searcher.own);
    const isDoubtful = !isIntact || steps !== kept || (step !== kept.at(-1) && isForOtherRun);
    if (!isDoubtful) continue;
    const each = yield* findGainingCase(searcher, steps, step, limits, [searcher.own, ...others]);
    if (each === undefined) steps = omit(steps, step);
    else if (each !== needy) needs.set(step, { kind: step.need.kind, each });
  }
  // The screen quotes a step's gain from the run that it needs, which may now be another one.
  return steps.map((step) => (needs.has(step) ? { ...step, need: needs.get(step)! } : step));
}

function findLargest(costs: readonly RunChange[]): RunChange {
  return costs.reduce((most, each) => (measureGrowth(each) > measureGrowth(most) ? each : most));
}

function omit(steps: readonly FixStep[], step: FixStep): readonly FixStep[] {
  return steps.filter((each) => each !== step);
}

/** The first run that shows a gain of the step, from the one that called for it on. Undefined if the step can go. */
function* findGainingCase(
  searcher: FixSearcher,
  steps: readonly FixStep[],
  step: FixStep,
  limits: readonly ProblemLimit[],
  cases: readonly FixCase[],
): Steps<FixCase | undefined> {
  const [without, whole] = [listMoves(omit(steps, step)), listMoves(steps)];
  const { kind, each: needy, checked } = step.need!;
  const limit = (checked ? CHECK_LIMITS : limits).find((one) => one.kind === kind);
  // A step that only serves a limit in `expect` goes once the limit holds without it, although it may still gain.
  if (limit?.isExpected && !isFailure(limit) && !checked) {
    for (const each of new Set([needy, ...cases]))
      if (
        (yield* searcher.isLeft(without, limit, each)) &&
        (yield* searcher.gains(without, whole, limit, each))
      )
        return each;
    return (yield* searcher.isSafe(without)) ? undefined : needy;
  }
  // The step is kept if it is against a partitioned ending, which a race decides, or if its total shrinks. The
  // problems compared below do not cover messages at risk or a full node.
  if (
    kind === 'partitioned' ||
    limit === undefined ||
    (yield* searcher.gains(without, whole, limit, checked ?? needy))
  )
    return needy;
  for (const each of new Set([needy, ...cases])) {
    const comparison = yield* searcher.compare(without, whole, each);
    if (comparison === null) return needy;
    if (comparison.gains.length > 0) return each;
  }
  return (yield* searcher.isSafe(without)) ? undefined : needy;
}

/** True if the step causes this cost, and gains nothing that is more serious. */
function* isTooCostly(
  searcher: FixSearcher,
  steps: readonly FixStep[],
  step: FixStep,
  cost: RunChange,
  limits: readonly ProblemLimit[],
): Steps<boolean> {
  const kind = findSummedKind(cost.kind);
  if (step.need === undefined || kind === undefined) return false;
  const { kind: needed, each: needy, checked } = step.need;
  // A step is kept without a further run if it is for a more serious damage, or if the check needs it.
  const isExpected =
    checked !== undefined || limits.some((limit) => limit.kind === needed && limit.isExpected);
  if (isExpected || needed === 'partitioned' || listGraver(kind).includes(needed)) return false;
  if (needed === kind && failureKinds.includes(needed)) return false;
  // A step against refused messages is not blamed for a longer wait. Nobody waits for a message that was never sent, so
  // saving it adds waiting time.
  if (needed === 'refused' && isDuration(cost.kind)) return false;
  const [without, whole] = [listMoves(omit(steps, step)), listMoves(steps)];
  const inRun = yield* searcher.compare(without, whole, cost.each);
  const caused = inRun?.costs.find(({ key }) => key === cost.key);
  if (caused === undefined) return false;
  const ofNeed = yield* searcher.compare(without, whole, needy);
  if (ofNeed === null || [...inRun!.gains, ...ofNeed.gains].some((gain) => outweighs(gain, caused)))
    return false;
  return yield* searcher.isSafe(without);
}

/** True for a gain of a more serious kind, or a larger one of the same kind. */
function outweighs(gain: ProblemChange, cost: ProblemChange): boolean {
  const order =
    rankProblem({ kind: gain.kind, ...gain.before }) - rankProblem({ kind: cost.kind, ...cost.after });
  return order < 0 || (order === 0 && -measureGrowth(gain) >= measureGrowth(cost));
}
