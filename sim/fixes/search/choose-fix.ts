/**
 * Finds the fix for one run: the required steps, the choices that are left to the user, and optional hardening against
 * other faults. `choose-steps.ts` finds each step.
 */
import { practices, standardPractices } from '../../catalog/rules/practices.ts';
import type { SummedKind } from '../../analysis/result/problem-order.ts';
import type { Plan } from '../candidates/complete.ts';
import { isAboutFailover } from '../candidates/standard-setup.ts';
import type { Edits } from '../edits/edit.ts';
import type { SafetyGate } from '../safety/safety-gate.ts';
import { joinSteps, type Steps, type Trials } from '../trials/trials.ts';
import { type FixDemand, type FixStep, StepChooser, listMoves } from './choose-steps.ts';
import type { CheckCase, CheckRuns } from './check-runs.ts';
import { type FixCase, createOwnCase } from './fix-case.ts';
import type { FullSize } from './full-size.ts';
import { CHECK_LIMITS, type ProblemLimit, isFailure, selectForOtherRuns } from './goals.ts';
import { listChoices } from './offers.ts';
import { type RunCases, listOtherFaults, prepareRunCases } from './run-cases.ts';
import { FixSearcher } from './searcher.ts';
import { mayEndPartitioned } from './signs.ts';
import { chooseStrategyForCheck, hasShortTicktime, restoreTicktime } from './strategies.ts';
import { listCostDemands, omitHarmful, weighSteps } from './weigh-steps.ts';
import type { PlannedSeeds } from '../../runs/check-seeds.ts';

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
  readonly check: PlannedSeeds | null;
  readonly variationsMax?: number | undefined;
}

const WEIGHINGS_MAX = 3;

export function* chooseFix(trials: Trials, gate: SafetyGate, request: FixRequest): Steps<ChosenFix> {
  const { limits, fullSize, proposed } = request;
  const cases = yield* prepareRunCases(trials, createOwnCase(trials), request);
  const { own, longer, check } = cases;
  const verifyingRuns = 2 * cases.others.length + (check?.size ?? 0) + 1;
  const worse = (yield* joinSteps(cases.worse.map((each) => each.run([])))).filter((each) => each !== null);
  const searcher = new FixSearcher(trials, own, gate, { proposed, longer, worse, verifyingRuns });
  const atFullSize: FixDemand = function* ({ plan }) {
    return fullSize
      ? [{ limits: yield* selectForFullSize(searcher, plan, limits, fullSize), cases: [fullSize.each] }]
      : [];
  };
  const chooser = new StepChooser(searcher);
  yield* chooser.meet(listDemands(searcher, cases, limits, atFullSize));
  const { steps } = chooser;

  // Choices are not offered against waits, because a shorter wait does not justify changing the application.
  const choosing = new StepChooser(searcher, { base: listMoves(steps), offer: listChoices });
  const ofMessages = limits.filter(({ kind }) => kind !== 'wait' && kind !== 'late');
  yield* choosing.meet([{ limits: ofMessages, cases: [own] }, atFullSize]);

  // Hardening is skipped if the user's fault needs no fix, because its steps would read as that fix.
  const isDamaged = steps.length > 0 || cases.failsElsewhere;
  const hardens = request.hardens && isDamaged;
  const risks = hardens ? listKnownRisks(searcher, listMoves(steps)) : [];
  const faults = hardens ? listOtherFaults(trials) : [];
  const hardening = request.hardens
    ? { faults, steps: yield* harden(searcher, steps, risks, limits, faults) }
    : null;

  // The runs of the check that were also made without the fix join the other runs of the answer.
  const ofCheck = check?.listMadeAsWritten() ?? [];
  const varied = [...cases.varied, ...ofCheck];
  const others = cases.isHarmless && steps.length === 0 ? [] : [...cases.others, ...ofCheck];
  return {
    searcher,
    cases: { ...cases, varied, others },
    limits,
    fullSize,
    steps,
    hardening,
    choices: choosing.steps,
  };
}

/** What a fix has to achieve, the cheapest runs first. The costly ones are then mostly made once. */
function listDemands(
  searcher: FixSearcher,
  cases: RunCases,
  limits: readonly ProblemLimit[],
  atFullSize: FixDemand,
): readonly FixDemand[] {
  const { own, worse, check } = cases;
  const others = cases.others.filter((each) => each.check !== 'longer_run');
  // Other lengths of the fault are the least likely to need a further step, unless they were worse as written.
  const unlike = others.filter((each) => each.check !== undefined || worse.includes(each));
  const ofOthers = { limits: selectForOtherRuns(limits), cases: [...new Set([...unlike, ...others])] };
  const weigh = reviseAtMost(WEIGHINGS_MAX, (steps) => weighSteps(searcher, steps, limits, others));
  return [
    { limits, cases: [own] },
    ...(check ? [{ limits: CHECK_LIMITS, cases: [check.own] }] : []),
    ({ plan }) => finishWithoutRuns(cases.isHarmless && plan.length === 0 ? [] : [ofOthers]),
    ({ plan }) => listCostDemands(searcher, plan, limits, others),
    weigh,
    ...(check ? listCheckDemands(searcher, check) : []),
    atFullSize,
  ];
}

/** The seeds can show that the strategy has to change, and the instants that a client does. The likelier comes first. */
function listCheckDemands(searcher: FixSearcher, check: CheckRuns): readonly FixDemand[] {
  /** If the user's run is one of the check's and still fails, the check cannot pass, and its other runs get no steps. */
  const demand = (listCases: (plan: Plan) => Steps<readonly CheckCase[]>): FixDemand =>
    function* ({ plan }) {
      for (const limit of check.seeds.includes(check.own) ? CHECK_LIMITS : [])
        if (yield* searcher.isLeft(plan, limit, check.own)) return [];
      return [{ limits: CHECK_LIMITS, cases: yield* listCases(plan) }];
    };
  const listInstants = (plan: Plan) => check.listInstants(searcher.complete(plan));
  const instants = demand(listInstants);
  const seeds = demand(() => finishWithoutRuns(check.seeds));
  if (!mayEndPartitioned(searcher.trials.scenario)) return [instants, seeds];
  const strategy = reviseAtMost(WEIGHINGS_MAX, function* (steps) {
    const chosen = yield* chooseStrategyForCheck(searcher, steps, check.seeds);
    return hasShortTicktime(searcher, chosen)
      ? yield* restoreTicktime(searcher, chosen, check.seeds)
      : chosen;
  });
  const ticktime = reviseAtMost(WEIGHINGS_MAX, function* (steps) {
    if (!hasShortTicktime(searcher, steps)) return steps;
    return yield* restoreTicktime(searcher, steps, [
      ...(yield* listInstants(listMoves(steps))),
      ...check.seeds,
    ]);
  });
  return [strategy, seeds, instants, ticktime];
}

/** A part of the search that needs no run. */
function* finishWithoutRuns<Result>(result: Result): Steps<Result> {
  yield* [];
  return result;
}

/** A demand that revises the steps whenever they have changed, but at most so often, because two could undo each other. */
function reviseAtMost(
  times: number,
  revise: (steps: readonly FixStep[]) => Steps<readonly FixStep[]>,
): FixDemand {
  let [left, revised] = [times, undefined as readonly FixStep[] | undefined];
  return function* (chooser) {
    if (left > 0 && chooser.steps !== revised) {
      left -= 1;
      chooser.revise(yield* revise(chooser.steps));
      revised = chooser.steps;
    }
    return [];
  };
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
  yield* chooser.meet([{ limits: goal, cases: faults, isBatch: true }]);
  if (ofRisks.length + chooser.steps.length > 0) yield* chooser.meet([{ limits, cases: [searcher.own] }]);
  return yield* omitHarmful(searcher, base, [...ofRisks, ...chooser.steps]);
}
