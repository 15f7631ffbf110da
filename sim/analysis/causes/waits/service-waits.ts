/** Gives each node of the service graph its longest wait and its lateness. */
import { groupBy } from '../../../kernel/get-or-insert.ts';
import { SECOND_US } from '../../../time.ts';
import type { Workload } from '../../../scenario/model.ts';
import { LONG_WAIT_US, SHORT_WAIT_US } from '../../facts/messages/accounts.ts';
import { compareByLength } from '../../facts/messages/gap-meter.ts';
import type { MeasuredSubscriber } from '../../facts/waits/settle-waits.ts';
import type { LanePeriod, LaneWait } from '../../result/lanes.ts';
import type { ServiceGraph, ServiceNode } from '../../result/services.ts';
import type { ClientWait } from '../../result/wait.ts';
import { compareWaits, measureWait, toLaneWait } from '../../result/waits.ts';
import { chooseLaneWait } from './workload-waits.ts';
import type { CheckedExpectation } from '../../result/checked-expectation.ts';

export function addServiceWaits(
  graph: ServiceGraph,
  workloads: readonly Workload[],
  subscribers: readonly MeasuredSubscriber[],
  byWorkload: ReadonlyMap<string, readonly ClientWait[]>,
): ServiceGraph {
  const counts = new Map(workloads.map(({ name, count }) => [name, count]));
  const byQueue = groupBy(subscribers, ({ queue }) => queue);
  const settled = new Map<string, LaneWait | null>();
  const nodes = graph.nodes.map((node): ServiceNode => {
    const queueWaits = [...new Set(node.sources.flatMap(({ queues }) => queues))]
      .flatMap((queue) => byQueue.get(queue) ?? [])
      .filter(({ clients }) => clients.some(({ workload }) => node.workloads.includes(workload.name)));
    const waits = node.workloads.flatMap((name) => byWorkload.get(name) ?? []);
    const upstream = node.inherited
      .flatMap(({ outcome, origin }) => (outcome === 'duplicates' ? [] : (settled.get(origin) ?? [])))
      .map(({ from, until, end }) => ({ from, until, end }))
      .toSorted(compareWaits);
    const measured = chooseLaneWait(waits);
    const starved = measured?.end === 'never' ? null : findStarvation(node, queueWaits, settled);
    // A subscriber that never got a message has no measured wait, so it takes the one upstream.
    const unmeasured = node.processed === 0 && measured === null ? upstream[0] : undefined;
    const wait = unmeasured ?? [measured, starved].toSorted(compareWaits)[0] ?? null;
    const unfinished =
      wait?.end === 'recovered'
        ? (chooseLaneWait(waits.filter(({ end }) => end === 'cut_short')) ?? starved)
        : null;
    settled.set(node.name, wait);
    const instances = wait === null ? 0 : countInstances(node, wait, queueWaits, waits);
    const isPartial =
      instances > 0 && instances < node.workloads.reduce((sum, name) => sum + (counts.get(name) ?? 1), 0);
    return {
      ...node,
      wait: wait && { ...wait, ...(isPartial && { instances }) },
      ...(unfinished && { unfinished_wait: unfinished }),
      ...describeDesertion(queueWaits),
      lateness: describeLateness(queueWaits),
    };
  });
  return { ...graph, nodes };
}

/**
 * Finds the wait behind a service whose messages are permanently stuck. A service in a requeue loop keeps starting
 * messages, so no wait is measured. This subscriber then waits from its own last start.
 */
function findStarvation(
  { inherited }: ServiceNode,
  own: readonly MeasuredSubscriber[],
  settled: ReadonlyMap<string, LaneWait | null>,
): LaneWait | null {
  const [upstream] = inherited
    .flatMap(({ outcome, origin }) =>
      outcome === 'stuck' || outcome === 'circling' ? (settled.get(origin) ?? []) : [],
    )
    .toSorted(compareWaits);
  if (upstream?.end !== 'never') return null;
  const from = own.reduce((last, each) => Math.max(last, each.lastStartUs / SECOND_US), upstream.from);
  const stopUs = own
    .flatMap(({ clients }) => clients)
    .reduce((lastUs, { workload }) => Math.max(lastUs, workload.stopUs ?? Infinity), 0);
  const until = Math.min(upstream.until, stopUs / SECOND_US);
  if ((until - from) * SECOND_US < SHORT_WAIT_US) return null;
  return { from, until, end: until < upstream.until ? 'cut_short' : 'never' };
}

/** The clients that had a wait of their own during this one, other than a brief one. 0 if that is not known. */
function countInstances(
  { kind, name }: ServiceNode,
  longest: LanePeriod,
  subscribers: readonly MeasuredSubscriber[],
  waits: readonly ClientWait[],
): number {
  const leastSeconds = Math.min(measureWait(longest) / 2, LONG_WAIT_US / SECOND_US);
  const isAlike = ({ from, until }: LanePeriod): boolean =>
    Math.min(until, longest.until) - Math.max(from, longest.from) >= leastSeconds;
  const waiting =
    kind === 'publisher'
      ? waits
          .filter((wait) => wait.clients[0] !== name && isAlike(toLaneWait(wait)))
          .flatMap(({ clients }) => clients)
      : subscribers
          .filter((each) => each.waits.map(toLaneWait).some(isAlike))
          .flatMap(({ clients }) => clients.map(({ client }) => client));
  return new Set(waiting).size;
}

function describeDesertion(subscribers: readonly MeasuredSubscriber[]): Pick<ServiceNode, 'deserted'> {
  const [first] = subscribers
    .flatMap(({ desertion }) => desertion ?? [])
    .toSorted((a, b) => a.fromUs - b.fromUs);
  return first === undefined ? {} : { deserted: { queue: first.queue, from: first.fromUs / SECOND_US } };
}

function describeLateness(subscribers: readonly MeasuredSubscriber[]): ServiceNode['lateness'] {
  const [greatest] = subscribers.flatMap(({ lateness }) => lateness ?? []).toSorted(compareByLength);
  if (greatest === undefined) return null;
  const lateUs = greatest.untilUs - greatest.fromUs;
  return {
    seconds: lateUs / SECOND_US,
    at: greatest.untilUs / SECOND_US,
    substantial: lateUs >= LONG_WAIT_US && subscribers.some(({ isDelayedByFault }) => isDelayedByFault),
  };
}

/** If an expectation on a service's latency has failed, its long lateness is substantial whatever has caused it. */
export function weighLateness(
  graph: ServiceGraph,
  checks: readonly Pick<CheckedExpectation, 'held' | 'path'>[],
): ServiceGraph {
  const failed = checks.filter(
    ({ held, path }) => !held && String(path.at(-1)).startsWith('end_to_end_latency'),
  );
  if (failed.length === 0) return graph;
  const nodes = graph.nodes.map((node) =>
    node.lateness !== null &&
    node.lateness.seconds * SECOND_US >= LONG_WAIT_US &&
    failed.some((check) => concerns(check, node))
      ? { ...node, lateness: { ...node.lateness, substantial: true } }
      : node,
  );
  return { ...graph, nodes };
}

/** A check of one workload concerns it and its direct subscribers, and a check of one queue its consumers. */
function concerns(
  { path }: Pick<CheckedExpectation, 'held' | 'path'>,
  { workloads, sources }: ServiceNode,
): boolean {
  const name = String(path.at(-2));
  if (path.at(-3) === 'queues') return sources.some(({ queues }) => queues.includes(name));
  if (path.at(-3) !== 'workloads') return true;
  const names = [...workloads, ...sources.map((source) => source.name)];
  return names.includes(name) || names.includes(name.replace(/\.\d+$/, ''));
}
