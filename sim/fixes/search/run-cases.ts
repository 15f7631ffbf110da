/** Chooses the other runs of the user's fault (seeds, lengths and nodes), and the other faults for hardening. */
import { isSystem } from '../../analysis/result/service-tree.ts';
import { isQuotable } from '../../analysis/result/skipped-steps.ts';
import { findWorseKind } from '../../analysis/scorecard/claims.ts';
import { isSerious } from '../../analysis/scorecard/run-order.ts';
import { RUN_BUDGET, aimVariations, estimateCost } from '../../runs/aim-variations.ts';
import {
  type FaultVariation,
  listFaults,
  markMoreTraffic,
  describeOwnRun,
} from '../../runs/fault-lengths.ts';
import { selectStepFaults } from '../../faults/selections/fixes.ts';
import { isAboutFailover } from '../candidates/standard-setup.ts';
import type { Change } from '../edits/change.ts';
import { needsLoad } from '../large-clusters/needs-load.ts';
import { isLargeRun, isSmallRun } from '../measures/needs-fix.ts';
import { chooseNode } from '../trials/affected.ts';
import {
  CASE_SEED,
  type Steps,
  type Trial,
  type TrialCase,
  type Trials,
  runPilots,
} from '../trials/trials.ts';
import { findBlamedLine, listVariations, moveToOtherNodes } from '../trials/variations.ts';
import { type FixCase, createCase, createFailureCase } from './fix-case.ts';
import type { ProblemLimit } from './goals.ts';
import type { PlannedSeeds } from '../../runs/check-seeds.ts';
import { CheckRuns } from './check-runs.ts';
import { makeCaseSubject } from '../trials/case-subject.ts';
import { listOpenProblems } from './problems.ts';
import { mayEndPartitioned } from './signs.ts';

const VARIATIONS = {
  most: RUN_BUDGET.aimed + RUN_BUDGET.asWritten + 2,
  /** The share of the budget for running each variation once. */
  budgetShare: 0.15,
  /** This many variations are also run with the fix, besides those that are worse than the user's run. */
  compared: 7,
  /** The same number beside a check, whose runs already vary the seed and the instant. */
  comparedBesideCheck: 2,
  /** Without a race, the seed hardly changes the order of a cluster's reactions, so one pilot aims this many ends. */
  endsWithoutRace: 6,
  /** The runs of a system of services cost several times as much. It gets this many ends, and only for a race. */
  endsOfSystem: 2,
};
/** Hardening fails at most this many nodes, because further ones mostly repeat the results. */
const NODES_MAX = 3;

export interface RunCases {
  readonly own: FixCase;
  /** The other seeds and lengths that were run as written. */
  readonly varied: readonly FixCase[];
  /** Those of `varied` and `longer` that have a worse kind of problem than the user's run. */
  readonly worse: readonly FixCase[];
  /** The runs that are made as written and with the fix: some of `varied`, `longer`, and the fault on other nodes. */
  readonly others: readonly FixCase[];
  readonly longer: readonly FixCase[];
  /** True if neither the user's run nor a variation has a problem. `others` then only matter once the check needs a step. */
  readonly isHarmless: boolean;
  /** True if the fault is only serious with another seed or length. */
  readonly failsElsewhere: boolean;
  /** Null if the caller has no check, or judges the runs itself. */
  readonly check: CheckRuns | null;
}

interface CaseRequest {
  readonly limits: readonly ProblemLimit[];
  readonly check: PlannedSeeds | null;
  /** With 0, the caller varies the fault itself. */
  readonly variationsMax?: number | undefined;
}

export function* prepareRunCases(trials: Trials, own: FixCase, request: CaseRequest): Steps<RunCases> {
  const { limits, variationsMax = Infinity } = request;
  const { scenario, baseline } = trials;
  const { result } = baseline.run;
  const check = request.check && new CheckRuns(trials, own, request.check);
  const hasCheck = check !== null && check.size > 0;
  const compared = hasCheck ? VARIATIONS.comparedBesideCheck : VARIATIONS.compared;
  const affordable = trials.countRunsLeft(VARIATIONS.budgetShare);
  let hasLoss = result.scorecard.lost > 0;
  const count = Math.min(variationsMax, affordable, hasLoss ? compared : VARIATIONS.most);
  const canVary =
    count > 0 && listFaults(scenario).length > 0 && estimateCost(scenario) <= RUN_BUDGET.messages;
  const hasProblem = limits.some(({ isPresent }) => isPresent);
  const aimed = canVary ? yield* aimLengths(trials, { count, hasCheck, hasProblem }) : [];
  const isLight =
    (yield* showsProblemWhenLight(trials, limits)) && trials.lighten(trials.own).isLight === true;
  // Variations keep the full rate until one loses messages. That is too slow for a damaged system or large run.
  const isCostly = isSystem(result.services) || isLargeRun(baseline.run);
  const seeksLoss = !isCostly || !hasProblem;
  const varied: FixCase[] = [];
  const worse: FixCase[] = [];
  const others: FixCase[] = [];
  let failsElsewhere = false;
  let showsRace = false;
  for (const [nth, variation] of aimed.entries()) {
    const isCompared = nth < compared;
    // After a loss, variations that are not compared are skipped: they only look for something worse.
    if (hasLoss && !isCompared) continue;
    const each = createVariedCase(trials, variation, isLight && (hasLoss || !seeksLoss));
    const run = (yield* each.run([]))?.run;
    if (run === undefined || run === baseline.run || (isQuotable(result) && !isQuotable(run.result)))
      continue;
    const { scorecard } = run.result;
    hasLoss ||= scorecard.lost > 0;
    failsElsewhere ||= fails(run);
    showsRace ||= scorecard.ends.length > result.scorecard.ends.length;
    varied.push(each);
    const isWorse = findWorseKind(scorecard, result.scorecard) !== undefined;
    if (isWorse) worse.push(each);
    if (isCompared || isWorse) others.push(each);
  }
  // Any change can flip the race of one run, so a few runs would credit a fix with endings that it does not prevent.
  const compares = hasCheck && showsRace ? varied : others;
  const longer = affordable === 0 ? [] : listLongerCases(trials, isLight);
  for (const each of hasProblem ? longer.filter((one) => one.check === 'longer_fault') : []) {
    const { scorecard } = (yield* each.run([]))?.run.result ?? result;
    if (findWorseKind(scorecard, result.scorecard) !== undefined) worse.push(each);
  }
  const isHarmless = !failsElsewhere && !hasProblem;
  return {
    own,
    varied,
    worse,
    isHarmless,
    others: [...compares, ...longer, ...(canVary ? listOtherNodes(trials, isLight) : [])],
    longer,
    failsElsewhere: failsElsewhere && !fails(baseline.run),
    check,
  };
}

function fails({ result: { scorecard } }: Trial['run']): boolean {
  return isSerious(scorecard) || scorecard.atStake !== undefined;
}

/**
 * True if light traffic still shows the problems. That holds for a failover, apart from duplicates, which need messages
 * in flight. After any other fault, a trial has to show it.
 */
function* showsProblemWhenLight(trials: Trials, limits: readonly ProblemLimit[]): Steps<boolean> {
  const { scenario, baseline } = trials;
  const { dropped, parked } = baseline.run.result.scorecard;
  if (isSmallRun(baseline.run) || listFaults(scenario).length === 0 || dropped + parked > 0) return false;
  const present = limits.filter(({ isPresent }) => isPresent).map(({ kind }) => kind);
  const isInDoubt = needsLoad(scenario, baseline.run);
  if (!isInDoubt && present[0] !== 'duplicates') return true;
  const light = present.length === 0 ? null : yield* trials.test([], trials.lighten(trials.own));
  if (light === null) return false;
  const { result } = light.run;
  return isInDoubt
    ? present.every((kind) => listOpenProblems(result, kind).length > 0)
    : result.scorecard.duplicates > 0;
}

interface LengthRequest {
  readonly count: number;
  readonly hasCheck: boolean;
  readonly hasProblem: boolean;
}

/** Beside a check, the fault is not run as written with other seeds, and the lengths that meet a race come first. */
function* aimLengths(trials: Trials, request: LengthRequest): Steps<readonly FaultVariation[]> {
  const { count, hasCheck, hasProblem } = request;
  const { scenario, baseline } = trials;
  const hasRace = mayEndPartitioned(scenario);
  const share = hasCheck ? Math.min(RUN_BUDGET.aimed, count) : (RUN_BUDGET.aimed * count) / VARIATIONS.most;
  const isCostly = isSystem(baseline.run.result.services);
  const [withRace, withoutRace] = isCostly
    ? [VARIATIONS.endsOfSystem, 0]
    : [Infinity, VARIATIONS.endsWithoutRace];
  const budget = {
    ...RUN_BUDGET,
    aimed: Math.min(Math.ceil(share), hasRace ? withRace : withoutRace),
    ...(!hasRace && { endsPerSeed: Infinity }),
    ...(hasCheck && { asWritten: 0 }),
    // A run with a problem is compared with a longer fault anyway.
    hasLonger: !(isCostly && hasProblem),
  };
  const rounds = aimVariations(scenario, CASE_SEED, budget, (changes) => trials.apply(changes));
  return (yield* runPilots(trials, rounds)).slice(0, count);
}

function createVariedCase(trials: Trials, variation: FaultVariation, isLight: boolean): FixCase {
  const subject = makeCaseSubject('varied', variation, describeOwnRun(trials.scenario));
  const each = isLight ? trials.lighten(variation) : variation;
  const written = markMoreTraffic(variation).hasMoreTraffic ? 'extended' : 'own';
  const traffic = 'isLight' in each && each.isLight ? 'light' : written;
  return createCase(trials, { subject, traffic, variation }, () => each);
}

/** Lists runs with a longer fault, or else longer traffic. They expose a value that only outlasts the user's run. */
function listLongerCases(trials: Trials, isLight: boolean): readonly FixCase[] {
  const all = listVariations(trials.scenario, findBlamedLine(trials.baseline.run));
  const ofFaults = all.filter(({ kind }) => kind === 'longer_fault');
  return (ofFaults.length > 0 ? ofFaults : all).map(({ kind, subject, changes }) =>
    createCase(trials, { subject, traffic: isLight ? 'light' : 'extended', check: kind }, () =>
      placeVariation(trials, changes, isLight),
    ),
  );
}

function listOtherNodes(trials: Trials, isLight: boolean): readonly FixCase[] {
  const { scenario, baseline } = trials;
  return moveToOtherNodes(scenario, findBlamedLine(baseline.run)).map(({ where, place }) =>
    createCase(
      trials,
      {
        subject: makeCaseSubject('elsewhere', describeOwnRun(scenario), where),
        traffic: isLight ? 'light' : 'own',
        check: 'other_node',
      },
      (fixed) => placeVariation(trials, place(fixed), isLight),
    ),
  );
}

function placeVariation(trials: Trials, changes: readonly Change[], isLight: boolean): TrialCase {
  const each = { seed: trials.own.seed, changes };
  return isLight ? trials.lighten(each) : each;
}

/** The usual faults of the affected node and of the clients' nodes, with light traffic. */
export function listOtherFaults(trials: Trials): readonly FixCase[] {
  const { scenario, baseline } = trials;
  if (!isAboutFailover(scenario)) return [];
  const names = scenario.nodes.map(({ name }) => name);
  // For a client behind a proxy, all nodes count, because it may be on any.
  const ofClients = scenario.workloads.flatMap(
    ({ via }) => names.find((name) => name === via[0]?.name) ?? names,
  );
  const nodes = [...new Set([chooseNode(scenario, baseline.run), ...ofClients])].slice(0, NODES_MAX);
  return selectStepFaults(scenario, nodes).map((failure) => createFailureCase(trials, failure));
}
