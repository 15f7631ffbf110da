/** What a run with an added fault has to meet. */
import { SECOND_US } from '../../time.ts';
import type { ColumnExpectation, ColumnLimits, FieldTable, Scenario } from '../../scenario/model.ts';
import {
  type AddedFaultKind,
  findFaultScope,
  proofGapKinds,
  type ServiceMeasure,
} from '../../scenario/results.ts';
import { type AllowedDamage, failoverCosts } from '../../analysis/checks/judge-damage.ts';
import { type ScorecardColumn, scorecardColumns } from '../../analysis/scorecard/scorecard.ts';
import { selectUpperLimits } from '../../analysis/checks/upper-limits.ts';
import { countsDamage } from '../../analysis/checks/named-damage.ts';
import { satisfies } from '../../analysis/checks/expect-metrics.ts';
import { computeDetectionUs } from '../../faults/catalog.ts';
import type { Bound, ServiceExpectation, MetricLimit } from '../../scenario/expect-model.ts';
import { type CellTraffic, nestLimits, writeMetricLimits, listMetricLimits } from './metric-limits.ts';

/** Whatever the file allows in these columns for its own steps, it allows under the added faults, too. */
export const INHERITED_COLUMNS: readonly ScorecardColumn[] = [
  'lost',
  'unconfirmed',
  'dropped',
  'unroutable',
  'stuck',
  'parked',
];
/** These can come from the traffic alone, so a limit on them stands for a share of it. */
const GROWS_WITH_TRAFFIC: readonly ScorecardColumn[] = ['dropped', 'unroutable', 'stuck', 'parked'];

interface CellLimit {
  /** Null if the column may have any value. */
  readonly limit: ColumnExpectation | null;
  readonly isInherited: boolean;
  /** The file has no limit, so none of this damage is allowed. */
  readonly isImplied?: true;
  /** The limit is the time for which the node is down, and not one of the file. */
  readonly demandsFailover?: true;
}

/**
 * A setup survives a node only if it works without it. A killed node is noticed at once, so an outage that
 * lasts until the node is back is no failover. Only a limit for `kill` itself, or `any`, allows that.
 */
export function findCellLimit(scenario: Scenario, kind: AddedFaultKind, column: ScorecardColumn): CellLimit {
  const written = findWrittenLimit(scenario, kind, column);
  if (kind !== 'kill' || column !== 'outage') return written;
  const { line } = scenario.expect!.survival!;
  const downtime = computeDetectionUs(scenario) / SECOND_US;
  if (waivesFailover(scenario, kind) || endsBefore(written.limit, downtime)) return written;
  return {
    limit: { line, column, bounds: [{ comparison: '<', than: downtime }] },
    isInherited: false,
    demandsFailover: true,
  };
}

/** True if the file allows any outage, or has a limit for `kill` that lets clients wait until the node is back. */
export function waivesFailover(scenario: Scenario, kind: AddedFaultKind): boolean {
  const { limits } = scenario.expect!.survival!;
  const own = limits[kind]?.scorecard?.find(({ column }) => column === 'outage');
  if (kind === 'kill' && own !== undefined) return !endsBefore(own, computeDetectionUs(scenario) / SECOND_US);
  return [limits[kind] ?? {}, limits.all].some(({ openColumns }) => openColumns?.includes('outage'));
}

function endsBefore(limit: ColumnExpectation | null, seconds: number): boolean {
  return (
    limit !== null &&
    'bounds' in limit &&
    limit.bounds.some(({ comparison, than }) => !comparison.startsWith('>') && Number(than) < seconds)
  );
}

/** What the file expects of its traffic without any added fault is no damage of that fault. */
export function allowRoutine(scenario: Scenario, kind: AddedFaultKind): AllowedDamage {
  const routine = GROWS_WITH_TRAFFIC.filter(
    (column) => column !== 'stuck' && findWrittenLimit(scenario, kind, column).isInherited,
  );
  return Object.fromEntries(routine.map((column) => [column, Infinity]));
}

/** The most specific limit that the file has; 0 or `healthy` if it has none. */
function findWrittenLimit(scenario: Scenario, kind: AddedFaultKind, column: ScorecardColumn): CellLimit {
  const expect = scenario.expect!;
  const { line, limits } = expect.survival!;
  // Of the other columns, only upper limits are inherited. The cluster has to end healthy in any case.
  const inherited: ColumnLimits = INHERITED_COLUMNS.includes(column)
    ? expect
    : { scorecard: selectUpperLimits(expect).scorecard.filter((each) => each.column !== 'ends') };
  const sources: readonly ColumnLimits[] = [limits[kind] ?? {}, limits.all, inherited];
  for (const source of sources) {
    const limit = source.scorecard?.find((each) => each.column === column) ?? null;
    // A lower bound demonstrates a loss under the written steps. It allows none under other faults.
    const isOpenEnded =
      limit !== null &&
      'bounds' in limit &&
      limit.bounds.every(({ comparison }) => comparison.startsWith('>'));
    if (source === inherited && isOpenEnded) continue;
    if (limit !== null || source.openColumns?.includes(column) === true)
      return { limit, isInherited: source === inherited };
  }
  const isPromised = column === 'duplicates' && expect.guarantee?.name === 'exactly_once';
  if (failoverCosts.includes(column) && !isPromised) return { limit: null, isInherited: false };
  const limit: ColumnExpectation =
    column === 'ends'
      ? { line, column, anyOf: ['healthy'] }
      : { line, column, bounds: [{ comparison: '=', than: 0 }] };
  return { limit, isInherited: false, isImplied: true };
}

/** The limits of workloads. One for the kind of fault replaces that for all faults, which replaces that in `expect`. */
export function listServiceLimits({ expect }: Scenario, kind: AddedFaultKind): readonly ServiceExpectation[] {
  const { limits } = expect!.survival!;
  const written = [selectUpperLimits(expect!), limits.all, limits[kind]].flatMap(
    (each) => each?.services ?? [],
  );
  return [...new Map(written.map((each) => [`${each.measure} ${each.workload}`, each])).values()];
}

/** The `expect` of a cell. `GridCell` judges its proof gaps, because those of the written run are not its own. */
export function writeCellExpect(scenario: Scenario, kind: AddedFaultKind, traffic: CellTraffic): FieldTable {
  const write = (column: ScorecardColumn, extra = 0): FieldTable[string] => {
    const { limit, isInherited } = findCellLimit(scenario, kind, column);
    if (limit?.column === 'ends') return [...new Set(['healthy', ...limit.anyOf])];
    const growth = isInherited && GROWS_WITH_TRAFFIC.includes(column) ? traffic.growth : 1;
    return writeUpperLimit(column, limit?.bounds ?? [], growth, extra);
  };
  const services = listServiceLimits(scenario, kind).map(({ workload, measure, bounds }) => ({
    path: ['workloads', workload, measure],
    limit: writeUpperLimit(measure, bounds),
  }));
  const limits = listMetricLimits(scenario, kind);
  const names = ({ section, metric, bounds }: MetricLimit, column: ScorecardColumn): boolean =>
    countsDamage(metric)
      ? bounds.every((bound) => satisfies(1, bound) || typeof bound.than !== 'number')
      : (section === 'queues' || section === 'workloads') && (metric === column || metric === 'unprocessed');
  // A limit of 0 for the whole run would forbid what a queue, a workload or a counter allows. The rule for passing
  // covers the rest. A guarantee is such a limit on purpose.
  const isLeftToRule = (column: ScorecardColumn): boolean =>
    column !== 'ends' &&
    scenario.expect!.guarantee === undefined &&
    findCellLimit(scenario, kind, column).isImplied === true &&
    limits.some((limit) => names(limit, column));
  const columns = scorecardColumns.filter((column) => !isLeftToRule(column));
  // Poison messages are parked with and without a fault.
  const parked = write('parked', traffic.probes.parked);
  return {
    accept: [...proofGapKinds],
    ...Object.fromEntries(columns.map((column) => [column, write(column)])),
    ...(columns.includes('parked') && { parked: 'any' }),
    // The clients in a zone wait as long as it is away, so `checkFailover` applies the limit to the others.
    ...(findFaultScope(kind) === 'any_zone' && { outage: 'any' }),
    ...(columns.includes('parked') && parked !== 'any' && { work: { parked_healthy: parked } }),
    ...nestLimits({}, [...services, ...writeMetricLimits(scenario, kind, traffic)]),
  };
}

function writeUpperLimit(
  key: ScorecardColumn | ServiceMeasure,
  bounds: readonly Bound[],
  growth = 1,
  extra = 0,
): string | 0 {
  const bound = bounds.find(({ comparison }) => !comparison.startsWith('>'));
  if (bound === undefined) return 'any';
  const isBelow = bound.comparison === '<';
  const than = Number(bound.than);
  if (key === 'outage') return than === 0 ? 0 : `${isBelow ? '<' : '<='} ${than}s`;
  const most = Math.ceil((than - Number(isBelow)) * growth) + extra;
  if (most === 0) return 0;
  return isBelow ? `< ${most + 1}` : `<= ${most}`;
}
