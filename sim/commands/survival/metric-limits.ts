/** The limits on counters and latencies in a run with an added fault. */
import { SECOND_US } from '../../time.ts';
import { selectUpperLimits } from '../../analysis/checks/upper-limits.ts';
import type { Bound, MetricExpectation, MetricLimit } from '../../scenario/expect-model.ts';
import type { FieldTable, FieldValue, Scenario } from '../../scenario/model.ts';
import { type AddedFaultKind, type metricLabels, scopedOutcomes } from '../../scenario/results.ts';
import { toMap } from '../../scenario/text/document.ts';
import { getWorkloadQueues } from '../../scenario/workload-clients.ts';
import type { DeadLetterProbes } from './cell-traffic.ts';

/** What a cell adds to the traffic of the scenario, apart from its fault. */
export interface CellTraffic {
  /** The cell's messages for each message of the scenario as it is written. */
  readonly growth: number;
  readonly probes: DeadLetterProbes;
  /** How long the consumers hang, so that the fault meets a backlog. */
  readonly hangUs: number;
}

interface WrittenLimit {
  readonly path: readonly string[];
  readonly limit: FieldValue;
}

type CellMetric = keyof typeof metricLabels;

const OUTCOMES: readonly string[] = [...scopedOutcomes, 'unprocessed'];

/** These count every message, and so also a probe. */
const VOLUMES: readonly string[] = [
  'published',
  'publishes',
  'confirmed',
  'delivered',
  'delivered_unique',
  'acked',
  'drained',
  'drained_deliveries',
] satisfies CellMetric[];

/** These can come from the traffic alone, so a limit on them stands for a share of it. */
const GROWING: readonly string[] = [
  ...VOLUMES,
  'dropped',
  'stuck',
  'parked',
  ...([
    'returned',
    'rolled_back',
    'unroutable',
    'expired',
    'dead_lettered',
    'dropped_by_limit',
    'dropped_by_delivery_limit',
    'rejected',
    'calls',
    'calls_answered',
    'traces',
    'declarations',
  ] satisfies CellMetric[]),
];

/** The hang of the consumers lengthens these. It is too short to move a median. */
const DELAYED: readonly string[] = [
  'longest_without_delivery',
  'end_to_end_latency_p99',
  'end_to_end_latency_max',
  'call_latency_p99',
] satisfies CellMetric[];

export function toLimitPath({ section, name, metric }: MetricLimit): readonly string[] {
  return name === null ? [section, metric] : [section, name, metric];
}

/** One for the kind of fault replaces that for all faults, which replaces that in `expect`. */
export function listMetricLimits(
  { expect }: Scenario,
  kind: AddedFaultKind,
): readonly (MetricLimit & { readonly isInherited?: true })[] {
  const upper = selectUpperLimits(expect!);
  const inherit = (section: MetricLimit['section'], name: string | null, own: readonly MetricExpectation[]) =>
    own.map(({ figure: metric, bounds, line }) => ({
      section,
      name,
      metric,
      bounds,
      line,
      isInherited: true as const,
    }));
  const { limits } = expect!.survival!;
  const all = [
    ...inherit('messages', null, upper.messages),
    ...inherit('availability', null, upper.availability),
    ...upper.workloads.flatMap(({ name, figures }) => inherit('workloads', name, figures)),
    ...upper.queues.flatMap(({ name, figures }) => inherit('queues', name, figures)),
    ...upper.outcomes.flatMap((each) =>
      each.subject && !each.sums ? inherit(`${each.subject.of}s`, each.subject.name, [each]) : [],
    ),
    ...upper.resources.flatMap(({ node, figures }) => inherit('resources', node, figures)),
    ...[limits.all, limits[kind]].flatMap((each) => each?.metrics ?? []),
  ];
  const byPath = new Map(all.map((each) => [JSON.stringify(toLimitPath(each)), each]));
  // For an outcome, `any` names the damage, and does not merely lift a limit.
  return [...byPath.values()].filter(({ metric, bounds }) => bounds.length > 0 || OUTCOMES.includes(metric));
}

/** The limits of the file, with room for what the cell adds. */
export function writeMetricLimits(
  scenario: Scenario,
  kind: AddedFaultKind,
  traffic: CellTraffic,
): readonly WrittenLimit[] {
  return listMetricLimits(scenario, kind).map((each) => {
    const { metric, bounds, isInherited } = each;
    if (bounds.length === 0) return { path: toLimitPath(each), limit: 'any' };
    const growth = isInherited && GROWING.includes(metric) ? traffic.growth : 1;
    const countsProbes = VOLUMES.includes(metric) || (metric === 'parked' && each.section === 'queues');
    const probes = countsProbes ? countProbes(scenario, each, traffic.probes) : 0;
    const hangSeconds = DELAYED.includes(metric) ? traffic.hangUs / SECOND_US : 0;
    return { path: toLimitPath(each), limit: writeBound(bounds.at(-1)!, growth, probes + hangSeconds) };
  });
}

function countProbes(
  { workloads }: Scenario,
  { section, name }: MetricLimit,
  { queues }: DeadLetterProbes,
): number {
  if (name === null) return queues.length;
  const own =
    section === 'queues'
      ? [name]
      : workloads.filter((each) => `${name}.`.startsWith(`${each.name}.`)).flatMap(getWorkloadQueues);
  return queues.filter((queue) => own.includes(queue)).length;
}

function writeBound({ comparison, than }: Bound, growth: number, extra: number): string {
  if (typeof than !== 'number') return `${comparison} ${than.figure}`;
  const most = (growth === 1 ? than : Math.ceil(than * growth)) + extra;
  return `${comparison === '<' ? '<' : '<='} ${Number(most.toFixed(6))}`;
}

/** `block` with each limit at its path. */
export function nestLimits(block: FieldTable, limits: readonly WrittenLimit[]): FieldTable {
  const place = (table: FieldTable, [key, ...rest]: readonly string[], limit: FieldValue): FieldTable => ({
    ...table,
    [key!]: rest.length === 0 ? limit : place(toMap(table[key!]), rest, limit),
  });
  return limits.reduce((table, { path, limit }) => place(table, path, limit), block);
}
