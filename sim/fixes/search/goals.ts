/** Decides which kinds of problems a fix has to remove from a run, and how much of each it may leave. */
import { SECOND_US } from '../../time.ts';
import { type SummedKind, failureKinds, summedKinds } from '../../analysis/result/problem-order.ts';
import { hasBacklog } from '../../analysis/result/problems.ts';
import { isUpperLimit } from '../../analysis/checks/expect-columns.ts';
import { satisfies } from '../../analysis/checks/expect-metrics.ts';
import { listFaults } from '../../runs/fault-lengths.ts';
import type { Scenario } from '../../scenario/model.ts';
import { listOutcomes } from '../candidates/causes.ts';
import { listGreedyConsumers, MANY_REDELIVERIES } from '../candidates/prefetch-limits.ts';
import { isLargeRun, needsFix } from '../measures/needs-fix.ts';
import { measurePlannedRetries } from '../measures/planned-retries.ts';
import { DETECTED_OUTAGE_S, LONG_OUTAGE_S } from '../measures/run-metrics.ts';
import { isSubstantialSize } from '../measures/scored-kinds.ts';
import type { TriedRun } from '../trials/trials.ts';
import { listOpenProblems } from './problems.ts';
import { measureTotals } from './sizes.ts';
import { findProblemColumn } from '../../analysis/result/problem-column.ts';
import type { JudgedRun } from '../../analysis/checks/expectations.ts';

/** `expectations`: only what fails one. `damage`: every substantial damage. `hardening`: other faults too. */
export type SearchGoalName = 'expectations' | 'damage' | 'hardening';

export interface ProblemGoal {
  readonly kind: SummedKind;
  readonly isTolerated: (size: number) => boolean;
  /** True if the problem only counts where the run lists it for some service, whatever its total. */
  readonly needsProblem?: boolean;
}

export interface ProblemLimit extends ProblemGoal {
  /** True if the run as written has the problem. Any other only needs a fix if a step brings it about. */
  readonly isPresent: boolean;
  /** True if the user's own check sets the limit. */
  readonly isExpected?: boolean;
}

export type CheckedRun = TriedRun & {
  readonly judgement?: JudgedRun;
};

/**
 * Any other problem can make messages late or fail an expectation, so these two only get a step if the steps for the
 * others leave them. More capacity would otherwise hide a cause, such as a handler that blocks heartbeats.
 */
const SYMPTOMS: readonly SummedKind[] = ['late', 'expectations'];

const goalKinds: readonly SummedKind[] = [
  ...summedKinds.filter((kind) => !SYMPTOMS.includes(kind)),
  ...SYMPTOMS,
];

/** The limits for a case that a check judges. Its totals only count the damage on which the check fails. */
export const CHECK_LIMITS: readonly ProblemLimit[] = goalKinds.map((kind) => ({
  kind,
  isTolerated: isNone,
  isPresent: true,
  isExpected: true,
}));

/**
 * The kinds that are judged by each service's problems instead of their totals, because any failover costs each
 * service a little of them.
 */
const BY_SERVICE: readonly SummedKind[] = ['unconfirmed', 'wait', 'refused', 'duplicates'];

/** Refused or unconfirmed messages count above this share of the work, however few they are. */
const LARGE_SHARE = 0.1;

export function listProblemLimits(
  scenario: Scenario,
  run: CheckedRun,
  name: SearchGoalName,
): readonly ProblemLimit[] {
  const { result, judgement } = run;
  const sizes = measureTotals(result);
  const failed = judgement?.checked.flatMap(({ held, column }) => (held ? [] : (column ?? []))) ?? [];
  const hasFailure = result.failures.some(({ gap }) => gap === undefined);
  const isNarrow = name === 'expectations' && hasFailure;
  const hasFault = listFaults(scenario).length > 0;
  // Latency is not searched in a large green run, because advice on a mere backlog is not worth the time.
  const isLargeAndGreen = isLargeRun(run) && !needsFix(result) && !hasFailure;
  // A planned retry delay is not lateness. It is not subtracted from a backlog, which makes first attempts late too.
  const plannedS = hasBacklog(result.diagnosis) ? 0 : measurePlannedRetries(scenario);
  const isLate =
    sizes.late > 2 * measureDependencyDowntime(scenario) &&
    // Lateness that no service shows only counts without a loss. Beside one, the backlog just sets up the incident.
    (listOpenProblems(result, 'late').length > 0 ||
      (sizes.lost === 0 && listOutcomes(result).includes('late')));
  const isGreedy = hasFault && listGreedyConsumers(scenario, result).length > 0;
  return goalKinds.flatMap((kind): ProblemLimit | [] => {
    const hasFailed = kind === 'expectations' || failed.some((column) => column === findProblemColumn(kind));
    const size = sizes[kind];
    const expected = findExpectedLimit(scenario, kind);
    if (expected !== undefined)
      return { kind, isTolerated: expected, isPresent: !expected(size), isExpected: true };
    const isLargeShare =
      (kind === 'refused' || kind === 'unconfirmed') && size > LARGE_SHARE * result.work.total;
    // Even a small count is damage if it fails a check, is a large share or a drop, or has no fault.
    const countsAny = hasFailed || !hasFault || isLargeShare || (kind === 'dropped' && size > 0);
    const isProblem = (each: number): boolean =>
      isSubstantialSize(kind, kind === 'late' ? each - plannedS : each, countsAny);
    const isUnwanted =
      (isNarrow && !hasFailed && (size > 0 || !failureKinds.includes(kind))) ||
      (kind === 'redelivered' && !isGreedy && (hasFault || sizes.duplicates === 0)) ||
      (kind === 'unroutable' && !needsFix(result)) ||
      (kind === 'late' && (isLargeAndGreen || !isLate));
    if (isUnwanted) return [];
    if (kind === 'redelivered' && isGreedy)
      return { kind, isPresent: true, isTolerated: (each) => each < MANY_REDELIVERIES };
    const needsProblem = BY_SERVICE.includes(kind) && !countsAny;
    // Messages that may be gone count by their total, even if each service has only one.
    const countsTotal = !needsProblem || failureKinds.includes(kind);
    const isPresent = isProblem(size) && (countsTotal || listOpenProblems(result, kind).length > 0);
    if (kind === 'wait' && (!isPresent || !isQuick(size)))
      return {
        kind,
        isPresent,
        needsProblem,
        isExpected: hasFailed,
        isTolerated: (each) => isQuick(each) || isDetected(each, size),
      };
    return {
      kind,
      isPresent,
      needsProblem: needsProblem && !(isPresent && failureKinds.includes(kind)),
      isExpected: hasFailed,
      isTolerated: isPresent && failureKinds.includes(kind) ? isNone : (each) => !isProblem(each),
    };
  });
}

/** Returns the longest outage of a dependency in seconds. No setting gets a message processed during it. */
function measureDependencyDowntime({ chaos }: Scenario): number {
  const lengthsUs = chaos.map(({ action, forUs }) => (action.verb === 'dependency_down' ? (forUs ?? 0) : 0));
  return lengthsUs.reduce((most, each) => Math.max(most, each), 0) / SECOND_US;
}

function isNone(size: number): boolean {
  return size === 0;
}

/** True for a failover that no timeout of a client would make much shorter. */
function isQuick(seconds: number): boolean {
  return seconds < LONG_OUTAGE_S;
}

/** True if the wait has halved, and is as short as heartbeats make it. Shortening it further would take code. */
function isDetected(seconds: number, writtenSeconds: number): boolean {
  return seconds <= Math.min(DETECTED_OUTAGE_S, writtenSeconds / 2);
}

/** Returns a test for the upper limit that `expect` puts on the total. Undefined if it has none. */
function findExpectedLimit({ expect }: Scenario, kind: SummedKind): ProblemLimit['isTolerated'] | undefined {
  if (expect?.openColumns?.some((column) => column === findProblemColumn(kind))) return () => true;
  if (kind === 'late') {
    const bounds =
      expect?.availability.find((each) => each.figure === 'end_to_end_latency_max')?.bounds ?? [];
    const holds = (size: number): boolean => bounds.every((bound) => satisfies(size, bound));
    return bounds.length > 0 && holds(0) ? holds : undefined;
  }
  const limit = expect?.scorecard?.find(({ column }) => column === findProblemColumn(kind));
  if (limit === undefined || limit.column === 'ends' || !isUpperLimit(limit)) return undefined;
  return (size) => limit.bounds.every((bound) => satisfies(size, bound));
}

export function isFailure({ kind }: ProblemGoal): boolean {
  return failureKinds.includes(kind);
}

/**
 * Selects the limits for the variations. Any failover costs a wait, a few unsent messages and duplicates, so those only
 * count if the user's run has them too. Duplicates are also ignored beside a failure.
 */
export function selectForOtherRuns(limits: readonly ProblemLimit[]): readonly ProblemLimit[] {
  const present = limits.filter(({ isPresent }) => isPresent);
  return limits.flatMap((limit) => {
    const { kind, isPresent, isExpected, isTolerated } = limit;
    if (isFailure(limit)) return limit;
    const isMinor = kind === 'duplicates' && !isExpected && present.some(isFailure);
    if (!isPresent || isMinor || kind === 'expectations' || kind === 'redelivered') return [];
    if (isExpected) return limit;
    // In another run these kinds only count where a service has them as a problem. A few messages can be a large
    // share of the user's run and negligible there, and a step could show no gain for a few late ones.
    const isByService = BY_SERVICE.includes(kind) || kind === 'late';
    if (kind !== 'wait') return isByService ? { ...limit, needsProblem: true } : limit;
    return { ...limit, isTolerated: (size: number) => isTolerated(size) || size <= DETECTED_OUTAGE_S };
  });
}
