/** What the search is to remove from a run, and from other faults. */
import { SECOND_US } from '../../../model/time.ts';
import type { CheckedExpectation } from '../../analysis/result/checked-expectation.ts';
import { isSubstantial } from '../../analysis/result/substantial.ts';
import { isUpperLimit, satisfies } from '../../analysis/verdict/index.ts';
import { listFaults } from '../../experiments/fault-lengths.ts';
import type { Scenario } from '../../scenario/model.ts';
import { listOutcomes } from '../candidates/causes.ts';
import { isLargeRun, needsFix } from '../measures/needs-fix.ts';
import { LONG_OUTAGE_S } from '../measures/run-metrics.ts';
import type { Steps, TriedRun } from '../trials/trials.ts';
import { type GoalMeasure, failureMeasures, listGraver } from './compare.ts';
import type { FixCase, FixGoal } from './fix-case.ts';
import type { RunCases } from './run-cases.ts';
import type { GoalDamage } from './search-terms.ts';
import { measureLateness, measureSizes, toScorecardColumn } from './sizes.ts';

/** `expectations`: only what fails one. `damage`: every substantial damage. `hardening`: other faults too. */
export type SearchGoalName = 'expectations' | 'damage' | 'hardening';

export type DamageLimit = Omit<GoalDamage<FixCase>, 'cases'> & {
  /** True if the run as written has the damage. Any other only needs a cure if a step brings it about. */
  readonly isPresent: boolean;
};

export type CheckedRun = TriedRun & {
  readonly judgement?: { readonly checked: readonly CheckedExpectation[] };
};

/**
 * A split comes before the messages that it strands. Duplicates come before waits, because the migration that ends a
 * wait would hide their smaller cure.
 */
const ORDER: readonly GoalMeasure[] = [
  ...new Set<GoalMeasure>(['lost', 'dropped', 'split', ...failureMeasures]),
  'duplicates',
  'outage',
  'refused',
  'unroutable',
  'latency',
  'redelivered',
  'expectations',
];

/** Where events are rare, even one that fails is much of the work. */
const LARGE_SHARE = 0.1;

export function listDamageLimits(
  scenario: Scenario,
  run: CheckedRun,
  name: SearchGoalName,
): readonly DamageLimit[] {
  const { result, judgement } = run;
  const sizes = measureSizes(result);
  const failed = judgement?.checked.flatMap(({ held, column }) => (held ? [] : (column ?? []))) ?? [];
  const isNarrow = name === 'expectations' && sizes.expectations > 0;
  const hasFault = listFaults(scenario).length > 0;
  // Advice on a mere backlog must not multiply the time of a large run.
  const isLargeAndGreen = isLargeRun(run) && !needsFix(result) && sizes.expectations === 0;
  const isLate =
    sizes.latency > 2 * measureDependencyDowntime(scenario) &&
    // Beside a loss, a backlog that no fault has caused is only the scene of the incident.
    (isSubstantial('outage', measureLateness(result)) ||
      (sizes.lost === 0 && listOutcomes(result).includes('late')));
  return ORDER.flatMap((measure): DamageLimit | [] => {
    const hasFailed =
      measure === 'expectations' || failed.some((column) => column === toScorecardColumn(measure));
    const size = sizes[measure];
    const expected = findExpectedLimit(scenario, measure);
    if (expected !== undefined) return { measure, isTolerated: expected, isPresent: !expected(size) };
    const isLargeShare =
      (measure === 'refused' || measure === 'unconfirmed') && size > LARGE_SHARE * result.work.total;
    // No reconnect makes a queue drop messages, and without a fault nothing is its ordinary price.
    const countsAny = hasFailed || !hasFault || isLargeShare || (measure === 'dropped' && size > 0);
    const isDamage = (each: number): boolean => isSubstantialSize(measure, each, countsAny);
    const isUnwanted =
      (isNarrow && !hasFailed && (size > 0 || !failureMeasures.includes(measure))) ||
      (measure === 'redelivered' && (hasFault || sizes.duplicates === 0)) ||
      (measure === 'unroutable' && !needsFix(result)) ||
      (measure === 'latency' && (isLargeAndGreen || !isLate));
    if (isUnwanted) return [];
    const isPresent = isDamage(size);
    if (measure === 'outage' && (!isPresent || !isQuick(size)))
      return { measure, isPresent, isTolerated: isQuick };
    return {
      measure,
      isPresent,
      isTolerated: isPresent && failureMeasures.includes(measure) ? isNone : (each) => !isDamage(each),
    };
  });
}

/** In seconds. No setting gets a message processed during that time. */
function measureDependencyDowntime({ chaos }: Scenario): number {
  const lengthsUs = chaos.map(({ action, forUs }) => (action.verb === 'dependency_down' ? (forUs ?? 0) : 0));
  return lengthsUs.reduce((most, each) => Math.max(most, each), 0) / SECOND_US;
}

function isNone(size: number): boolean {
  return size === 0;
}

/** No timeout of a client makes such a failover much shorter. */
function isQuick(seconds: number): boolean {
  return seconds < LONG_OUTAGE_S;
}

function isSubstantialSize(measure: GoalMeasure, size: number, countsAny: boolean): boolean {
  if (measure === 'outage' || measure === 'latency') return isSubstantial('outage', size);
  if (measure === 'redelivered') return isSubstantial(measure, size);
  const column = toScorecardColumn(measure);
  return column === undefined ? size > 0 : isSubstantial(column, size, countsAny);
}

/** Undefined unless `expect` has an upper limit for the measure. */
function findExpectedLimit(
  { expect }: Scenario,
  measure: GoalMeasure,
): DamageLimit['isTolerated'] | undefined {
  if (expect?.openColumns?.some((column) => column === toScorecardColumn(measure))) return () => true;
  if (measure === 'latency') {
    const bounds =
      expect?.availability.find((each) => each.figure === 'end_to_end_latency_max')?.bounds ?? [];
    const holds = (size: number): boolean => bounds.every((bound) => satisfies(size, bound));
    return bounds.length > 0 && holds(0) ? holds : undefined;
  }
  const limit = expect?.scorecard?.find(({ column }) => column === measure);
  if (limit === undefined || limit.column === 'ends' || !isUpperLimit(limit)) return undefined;
  return (size) => limit.bounds.every((bound) => satisfies(size, bound));
}

/** The confirming cases come last, so that they only meet a plan that is otherwise complete. */
export function buildCureGoal(
  limits: readonly DamageLimit[],
  { deciding, confirming, races }: RunCases,
): FixGoal {
  const present = limits.filter(({ isPresent }) => isPresent);
  if (present.length === 0) return [];
  return [
    ...limits.map((limit) => ({
      ...limit,
      cases: limit.isPresent
        ? [...deciding, ...(limit.measure === 'split' ? races : [])]
        : deciding.slice(0, 1),
    })),
    ...present
      .filter(({ measure }, nth) =>
        measure === 'duplicates' ? nth === 0 : measure !== 'split' && failureMeasures.includes(measure),
      )
      .map((limit) => ({ ...limit, cases: [...deciding, ...confirming] })),
  ];
}

/** A client that another seed or length leaves idle for good is a defect of the setup, and no matter of luck. */
export function* buildIdleClientGoal(limits: readonly DamageLimit[], { compared }: RunCases): Steps<FixGoal> {
  const limit = limits.find(({ measure, isPresent }) => measure === 'not_recovered' && !isPresent);
  if (limit === undefined) return [];
  const cases: FixCase[] = [];
  for (const each of compared) {
    const { scorecard } = (yield* each.run([]))!.run.result;
    // No client recovers from a cluster that does not.
    if (scorecard.ends.length === 0 && !limit.isTolerated(scorecard.not_recovered)) cases.push(each);
  }
  return cases.length === 0 ? [] : [{ ...limit, cases }];
}

/** The same limits for a run whose failure loses messages with other seeds or lengths. */
export function includeLoss(limits: readonly DamageLimit[]): readonly DamageLimit[] {
  return limits.map((limit) => (limit.measure === 'lost' ? { ...limit, isPresent: true } : limit));
}

/** Nothing is lost, unconfirmed or stuck, and failovers are quick. Each case stands alone, except in a race. */
export function buildHardeningGoal(
  scenario: Scenario,
  { deciding, confirming, races }: RunCases,
  others: readonly FixCase[],
): FixGoal {
  const all = [...others, ...deciding, ...confirming];
  return [...listGraver('parked'), 'outage' as const].flatMap((measure): FixGoal => {
    const isTolerated = findExpectedLimit(scenario, measure) ?? (measure === 'outage' ? isQuick : isNone);
    if (measure === 'split') return [{ measure, isTolerated, cases: [...others, ...races] }];
    return (measure === 'outage' ? others : all).map((each) => ({ measure, isTolerated, cases: [each] }));
  });
}
