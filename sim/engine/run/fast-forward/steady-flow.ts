/** Decides whether two consecutive windows of traffic are steady, and describes the flow that continues them. */
import type { Journal } from '../../../kernel/journal.ts';
import type { Publisher } from '../../../clients/publisher.ts';
import type { Observation, ObservedQueue, ObservedStream } from '../../../world/records/observation.ts';
import type { QueueId } from '../../../world/records/names.ts';
import type { BacklogHolder } from '../backlog-holders.ts';
import type { StreamHolder } from '../stream-holder.ts';
import type { BatchCycle, ConsumerLoad } from './consumer-load.ts';
import type { PublisherTraffic, QueueTraffic, TrafficWindow } from './traffic.ts';

/** Messages that a window needs from each publisher, and deliveries to each of several consumers. */
const PUBLISHES_MIN = 5;
const DELIVERIES_MIN = 20;
/** Out-of-order deliveries from which their rate is taken, and the time for which a window waits for them. */
const LATE_MIN = 10;
const LATE_SECONDS_MAX = 30;

export interface SteadyPublisher {
  readonly client: Publisher;
  readonly traffic: PublisherTraffic;
}

/** Without `backlog` and `stream`, consumers keep up, so that messages only pass through. */
export interface SteadyQueue {
  /** The journal's number for the queue. */
  readonly id: QueueId;
  readonly traffic: QueueTraffic;
  readonly consumers: readonly { readonly load: ConsumerLoad; readonly perSecond: number }[];
  readonly backlog: SteadyBacklog | null;
  readonly stream: (KeptInflow & { readonly holder: StreamHolder }) | null;
}

/** The messages that arrive at a queue which keeps them. */
interface KeptInflow {
  readonly inPerSecond: number;
  /** The sizes of the largest message. */
  readonly bodyBytes: number;
  readonly wireBytes: number;
}

/** A backlog that grows or shrinks at a constant rate. */
interface SteadyBacklog extends KeptInflow {
  readonly leader: BacklogHolder;
  readonly members: readonly string[];
  readonly ready: number;
  readonly unacknowledged: number;
  readonly outPerSecond: number;
}

export interface SteadyFlow {
  readonly publishers: readonly SteadyPublisher[];
  /** The outputs of the services that receive messages, by client. */
  readonly services: ReadonlyMap<number, PublisherTraffic>;
  readonly queues: readonly SteadyQueue[];
  readonly batchCycles: readonly BatchCycle[];
}

export interface FlowFacts {
  readonly journal: Journal;
  /** The publishers that have started and have turns left. */
  readonly publishers: readonly Publisher[];
  readonly nodes: Observation['nodes'];
  readonly queues: Observation['queues'];
  readonly findLeader: (queue: string) => BacklogHolder | undefined;
  readonly findStream: (queue: string) => StreamHolder | undefined;
  /** True if nodes may disagree about a queue. */
  readonly isPartitioned: boolean;
  /** True if a later step can undo what a queue has not synced to disk. */
  readonly mayCrash: boolean;
  /** True if a publisher sends persistent messages without confirms. */
  readonly hasUnconfirmedWrites: boolean;
}

/** Two consecutive windows, and the state of the cluster at their end. */
interface WindowPair {
  readonly before: TrafficWindow;
  readonly now: TrafficWindow;
  readonly facts: FlowFacts;
}

/** True if the window has seen enough messages to stand for the traffic. */
export function isComplete(window: TrafficWindow, before: TrafficWindow | null, facts: FlowFacts): boolean {
  const hasPublished = (id: number, lanes: number): boolean => {
    const traffic = window.publisher(id);
    return traffic.published >= PUBLISHES_MIN && traffic.lanes.size === lanes;
  };
  if (!facts.publishers.every(({ id, lanes }) => hasPublished(id, lanes))) return false;
  let hasSilentWorker = false;
  for (const [id, { delivered, busyUs, hasCycles, spec }] of window.consumers) {
    if (delivered === 0) hasSilentWorker ||= busyUs > 0;
    else if (!hasCycles || (spec.publish && !hasPublished(id, spec.publish.routingKeys.length))) return false;
  }
  for (const [id, { delivered, late, consumers, latenciesUs }] of window.queues) {
    const queue = facts.queues[facts.journal.text(id)];
    if (queue === undefined) continue;
    if (hasBacklog(queue, delivered / window.seconds)) {
      // A consumer that is slower than the window may have its share of the backlog, too.
      if (hasSilentWorker) return false;
      for (const client of consumers.keys())
        if (window.consumers.get(client)?.hasPace === false) return false;
    } else if (consumers.size > 1 && delivered < DELIVERIES_MIN * consumers.size) return false;
    else if (delivered > 0 && latenciesUs.length === 0) return false;
    const keepsReordering = queue.type !== 'stream' && (before?.queues.get(id)?.late ?? 0) > 0;
    if (keepsReordering && late > 0 && late < LATE_MIN && window.seconds < LATE_SECONDS_MAX) return false;
  }
  return true;
}

/** The flow of `now`, or a phrase that says why it is not steady. */
export function measureSteadyFlow(
  before: TrafficWindow,
  now: TrafficWindow,
  facts: FlowFacts,
): SteadyFlow | string {
  const publishers = facts.publishers.map((client) => ({ client, traffic: now.publisher(client.id) }));
  const loads = [...now.consumers.values()].filter(({ delivered }) => delivered > 0);
  const services = loads.flatMap(({ client, spec }) =>
    spec.publish ? [{ client, spec: spec.publish }] : [],
  );
  for (const { client, spec } of [
    ...facts.publishers.map((each) => ({ client: each, spec: each.spec })),
    ...services,
  ]) {
    const [earlier = [], later = []] = [before, now].map(
      (window) => window.publisher(client.id).confirmLatenciesUs,
    );
    if ((spec.confirms || spec.transaction === true) && !areAlike(earlier, later))
      return `the confirm latency of publisher "${client.name}" was changing`;
  }
  const queues: SteadyQueue[] = [];
  for (const id of now.queues.keys()) {
    const queue = describeQueue(id as QueueId, { before, now, facts });
    if (typeof queue === 'string') return `queue "${facts.journal.text(id)}" ${queue}`;
    queues.push(queue);
  }
  const strained = findStrained(queues);
  if (strained !== undefined) return `consumer "${strained.client.name}" was at or near its capacity`;
  const circling = services.find(({ client }) => feedsItself(client.id, now));
  if (circling !== undefined) return `service "${circling.client.name}" received its own messages`;
  // Batches from a backlog are full, whatever their phase.
  const saturated = new Set(
    queues.flatMap(({ backlog, consumers }) => (backlog ? consumers.map(({ load }) => load) : [])),
  );
  return {
    publishers,
    services: new Map(services.map(({ client }) => [client.id, now.publisher(client.id)])),
    queues,
    batchCycles: loads.flatMap((load) => (saturated.has(load) ? [] : load.listCycles())),
  };
}

/** More messages are ready than consumers take in a moment. A stream's consumers do not take them. */
function hasBacklog({ type, messages_ready: ready }: ObservedQueue, outPerSecond: number): boolean {
  return type !== 'stream' && (outPerSecond === 0 || ready > 2 + outPerSecond / 20);
}

function describeQueue(id: QueueId, windows: WindowPair): SteadyQueue | string {
  const { before, now, facts } = windows;
  const queue = facts.queues[facts.journal.text(id)];
  if (queue?.state !== 'running') return 'was unavailable';
  const traffic = now.queue(id);
  const consumers: SteadyQueue['consumers'][number][] = [];
  for (const [client, count] of traffic.consumers) {
    const load = now.consumers.get(client);
    if (load === undefined) return 'was read by a step';
    consumers.push({ load, perSecond: count / now.seconds });
  }
  const passing = { id, traffic, consumers, backlog: null, stream: null };
  if (queue.type === 'stream') return describeStream(passing, queue, windows);
  if (!isLatenessSteady(before.queue(id), traffic)) return 'delivered out of order irregularly';
  if (hasBacklog(queue, traffic.delivered / now.seconds)) return describeBacklog(passing, queue, windows);
  // In a split-brain, the messages of one publisher can pile up while all others pass.
  const flows = [traffic, ...traffic.publishers.values()];
  const isSteady =
    flows.every(({ routed, delivered }) => keepsUp(routed, delivered)) &&
    areAlike(before.queue(id).latenciesUs, traffic.latenciesUs);
  return isSteady ? passing : 'had a changing latency';
}

function describeStream(
  passing: SteadyQueue,
  { members }: ObservedStream,
  windows: WindowPair,
): SteadyQueue | string {
  const { before, now, facts } = windows;
  const { id, traffic } = passing;
  const holder = facts.findStream(facts.journal.text(id));
  if (holder === undefined) return 'was unavailable';
  if (members.some((node) => facts.nodes[node]?.state === 'running' && !holder.nodes.includes(node)))
    return 'had a member that was not running yet';
  const inflow = describeInflow(id, windows);
  if (typeof inflow === 'string') return inflow;
  const isRead =
    holder.lag <= 2 + inflow.inPerSecond / 20 &&
    holder.cursors.length === traffic.consumers.size &&
    [...traffic.consumers.values()].every((count) => keepsUp(traffic.routed, count));
  if (!isRead) return 'had a consumer or replica that was behind';
  if (traffic.delivered > 0 && !areAlike(before.queue(id).latenciesUs, now.queue(id).latenciesUs))
    return 'had a changing latency';
  return { ...passing, stream: { holder, ...inflow } };
}

function describeBacklog(
  passing: SteadyQueue,
  queue: ObservedQueue,
  windows: WindowPair,
): SteadyQueue | string {
  const { before, facts } = windows;
  const { id, traffic } = passing;
  const leader = facts.findLeader(facts.journal.text(id));
  if (leader === undefined) return 'was unavailable';
  if (queue.type === 'quorum' && queue.online.length < queue.members.length)
    return 'had a backlog while a member was down';
  if (queue.type === 'classic' && queue.synchronised_mirrors.length < queue.mirrors.length)
    return 'had a backlog and an unsynchronised mirror';
  if (traffic.consumers.size === 0 && leader.consumers > 0) return 'had stalled consumers';
  let outPerSecond = 0;
  let outBefore = 0;
  for (const { load } of passing.consumers) {
    const obstacle = findObstacleToPace(load);
    if (obstacle !== null) return `had a backlog and ${obstacle}`;
    outPerSecond += load.pace;
    outBefore += before.consumers.get(load.client.id)!.pace;
  }
  if (Math.abs(outBefore - outPerSecond) > outPerSecond / 100) return 'was consumed at a changing rate';
  const inflow = describeInflow(id, windows);
  if (typeof inflow === 'string') return inflow;
  const senders = facts.publishers.filter(
    (publisher) => (traffic.publishers.get(publisher.id)?.routed ?? 0) > 0,
  );
  if (senders.some(({ spec }) => spec.expirationUs !== null)) return 'had a backlog of expiring messages';
  // A busy classic queue only syncs for a confirm. What a crash undoes otherwise depends on all traffic before it.
  const isSynced = senders.some(({ spec }) => spec.confirms && spec.persistent);
  const hasUnsynced = !isSynced && (traffic.delivered > 0 || facts.hasUnconfirmedWrites);
  if (queue.type === 'classic' && hasUnsynced && facts.mayCrash)
    return 'had a backlog, and no confirms that made it sync to disk';
  if (!leader.isPlain()) return 'had a backlog of expiring, prioritised or requeued messages';
  const members = queue.type === 'classic' ? [leader.node, ...queue.mirrors] : queue.members;
  const { messages_ready: ready, messages_unacknowledged: unacknowledged } = queue;
  return {
    ...passing,
    consumers: passing.consumers.map(({ load }) => ({ load, perSecond: load.pace })),
    backlog: { leader, members, ready, unacknowledged, outPerSecond, ...inflow },
  };
}

function findObstacleToPace({ spec, prefetch, batchSize }: ConsumerLoad): string | null {
  if (spec.ack !== 'manual' || prefetch === Infinity) return 'a consumer without a prefetch limit';
  if (spec.otherQueues !== undefined) return 'shares a consumer with other queues';
  const areBatchesEven = prefetch % batchSize === 0 && spec.processingTime.kind === 'fixed';
  return batchSize === 1 || areBatchesEven ? null : 'batches of varying size or duration';
}

/** Computed messages are kept as runs, which have one routing key and no headers of their own. */
function describeInflow(id: number, { now, facts }: WindowPair): KeptInflow | string {
  if (facts.isPartitioned) return 'kept messages in a partitioned cluster';
  const inflow = { inPerSecond: 0, bodyBytes: 0, wireBytes: 0 };
  for (const [sender, { routed }] of now.queue(id).publishers) {
    if (routed === 0) continue;
    const client = facts.publishers.find((publisher) => publisher.id === sender);
    if (client === undefined || client.spec.trace === true) return 'kept traced messages';
    const lanes = [...now.publisher(sender).lanes].filter(([, queues]) => queues.has(id));
    if (lanes.length > 1) return 'kept messages with several routing keys of one publisher';
    const { bodyBytes, wireBytes } = client.getMessage(lanes[0]![0] + client.lanes, 0);
    inflow.inPerSecond += client.spec.ratePerSecond! / client.lanes;
    inflow.bodyBytes = Math.max(inflow.bodyBytes, bodyBytes);
    inflow.wireBytes = Math.max(inflow.wireBytes, wireBytes);
  }
  return inflow;
}

function keepsUp(routed: number, delivered: number): boolean {
  return Math.abs(routed - delivered) <= 2 + routed / 50;
}

/** A few late deliveries may be the end of a recovery, and must not be extrapolated. */
function isLatenessSteady(a: QueueTraffic, b: QueueTraffic): boolean {
  if (a.late + b.late === 0) return true;
  const ratio = (a.late * b.delivered) / (b.late * a.delivered);
  return Math.min(a.late, b.late) >= LATE_MIN && ratio > 2 / 3 && ratio < 3 / 2;
}

/** A consumer that cannot be relied on to keep up with the queues that have no backlog. */
function findStrained(queues: readonly SteadyQueue[]): ConsumerLoad | undefined {
  const demands = new Map<ConsumerLoad, number>();
  for (const { traffic, backlog, stream, consumers } of queues) {
    if (backlog !== null) continue;
    for (const { load } of consumers) {
      const count = traffic.consumers.get(load.client.id)!;
      // Both ends of the window can cut off a delivery.
      const share = Math.max(1, (traffic.routed + 1) / (stream === null ? traffic.delivered : count));
      demands.set(load, (demands.get(load) ?? 0) + count * share);
    }
  }
  return [...demands].find(([load, messages]) => load.isStrainedBy(messages))?.[0];
}

/** True if outputs of the service come back to it, directly or through other services. */
function feedsItself(service: number, window: TrafficWindow): boolean {
  const reached = new Set<number>();
  const follow = (sender: number): void => {
    for (const queues of window.publishers.get(sender)?.lanes.values() ?? [])
      for (const queue of queues)
        for (const client of window.queue(queue).consumers.keys()) reached.add(client);
  };
  follow(service);
  for (const client of reached) follow(client);
  return reached.has(service);
}

/** True if the medians differ by no more than chance explains. */
function areAlike(a: readonly number[], b: readonly number[]): boolean {
  if (a.length === 0 || b.length === 0) return false;
  const [low = 0, high = 0] = [computeMedian(a), computeMedian(b)].toSorted((x, y) => x - y);
  return high <= 1.25 * low + 1_000;
}

function computeMedian(values: readonly number[]): number {
  return Float64Array.from(values).toSorted()[values.length >> 1]!;
}
