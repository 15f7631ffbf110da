/**
 * The clients of capacity runs. They store the same bytes as the scenario's clients, but have none of the habits that
 * rule out fast-forward.
 */
import { chooseProcessingTime } from '../../engine/run/workloads.ts';
import { chooseDeclaringNode } from '../../scenario/clusters.ts';
import type { ClientSpec } from '../../scenario/workload-model.ts';
import { describeRole, isSubscriber } from '../../scenario/workload-roles.ts';
import type { Scenario, Workload, WorkloadIdentity } from '../../scenario/model.ts';
import { SECOND_US } from '../../time.ts';

export type PublishWorkload = Extract<Workload, { kind: 'publish' }>;
export type ConsumeWorkload = Extract<Workload, { kind: 'consume' }>;

/** Consumers have this long to declare their queues before publishers start. */
export const LEAD_US = 3 * SECOND_US;

const INSTANT = { kind: 'fixed', us: 0 } as const;

const CONSUMING = {
  kind: 'consume',
  prefetch: 100,
  ack: 'manual',
  processingTime: INSTANT,
  fail: 0,
  requeue: false,
  arguments: {},
  exclusive: false,
  declare: null,
  dedupe: false,
  resubscribe: true,
} as const;

const PUBLISHING = {
  kind: 'publish',
  startUs: LEAD_US,
  stopUs: null,
  messages: null,
  confirms: true,
  mandatory: false,
  priorities: [],
  confirmTimeoutUs: null,
  republishUnconfirmed: false,
  maxInFlight: null,
} as const;

function pickConnectionSettings(workload: Workload): WorkloadIdentity & ClientSpec {
  const { name, count, numbered, line, via, startUs, stopUs, vhost, user } = workload;
  return {
    name,
    count,
    line,
    via,
    startUs,
    stopUs,
    reconnectUs: SECOND_US,
    heartbeatUs: 60 * SECOND_US,
    ...(numbered && { numbered }),
    ...(vhost !== undefined && { vhost }),
    ...(user !== undefined && { user }),
  };
}

export function toPlainPublisher(publisher: PublishWorkload): PublishWorkload {
  const { exchange, routingKeys, ratePerSecond, persistent, bodyBytes, headers, expirationUs } = publisher;
  const message = { exchange, routingKeys, ratePerSecond, persistent, bodyBytes, headers, expirationUs };
  return { ...pickConnectionSettings(publisher), ...PUBLISHING, ...message };
}

/** A publisher with more kinds of messages than this stays whole. */
const LANES_MAX = 200;

/** One publisher for each routing key and set of headers, because a backlog in bulk holds one kind per publisher. */
export function splitByLane(publisher: PublishWorkload): readonly PublishWorkload[] {
  const { name, routingKeys, headers, ratePerSecond } = publisher;
  const lanes = countLanes(publisher);
  if (lanes === 1 || lanes > LANES_MAX) return [publisher];
  return Array.from({ length: lanes }, (_, turn) => ({
    ...publisher,
    name: `${name} #${turn + 1}`,
    routingKeys: [routingKeys[turn % routingKeys.length]!],
    headers: headers.length === 0 ? [] : [headers[turn % headers.length]!],
    ratePerSecond: ratePerSecond! / lanes,
  }));
}

/** The number of messages after which a publisher's routing keys and headers repeat. */
export function countLanes({ routingKeys, headers }: PublishWorkload): number {
  return routingKeys.length * Math.max(1, headers.length);
}

/** One channel sustains this rate even with a slow disk. Beyond it, flow control would make the traffic unsteady. */
const CHANNEL_PER_SECOND_MAX = 1_000;

/** The same traffic this many times as fast, on as many connections as that needs. */
export function speedUpPublisher(publisher: PublishWorkload, factor: number): PublishWorkload {
  const perSecond = publisher.ratePerSecond! * factor;
  const copies = publisher.numbered === true ? 1 : Math.ceil(perSecond / CHANNEL_PER_SECOND_MAX);
  return { ...publisher, count: publisher.count * copies, ratePerSecond: perSecond / copies };
}

/** A consumer that takes messages at the workload's pace and never fails; null if the workload consumes nothing. */
export function toPlainConsumer(workload: Workload): ConsumeWorkload | null {
  const { consumes, intake } = describeRole(workload);
  if (intake === null) return null;
  const { ack, prefetch, pace } = intake;
  const processingTime = 'everyUs' in pace ? chooseProcessingTime(pace.everyUs) : pace.processingTime;
  const plain = {
    ...pickConnectionSettings(workload),
    ...CONSUMING,
    queue: consumes[0]!,
    ack,
    prefetch,
    processingTime,
  };
  if (!isSubscriber(workload)) return plain;
  const { otherQueues, declare, bind, exclusive, globalPrefetch, concurrency, channels, batch } = workload;
  return {
    ...plain,
    declare,
    exclusive,
    arguments: workload.arguments,
    ...(globalPrefetch !== undefined && { globalPrefetch }),
    ...(concurrency !== undefined && { concurrency }),
    ...(channels !== undefined && { channels }),
    ...(batch && { batch }),
    ...(otherQueues && { otherQueues }),
    ...(bind && { bind }),
  };
}

/** Stands in for a concurrency and a prefetch that are both unlimited. */
const UNLIMITED_AT_ONCE = 100;

/** The messages that a consumer works on at once, on each of its channels. */
export function countAtOnce({ concurrency = 1, batch, prefetch, ack }: ConsumeWorkload): number {
  const most = Math.min(
    (concurrency || Infinity) * (batch?.size ?? 1),
    (ack !== 'auto' && prefetch) || Infinity,
  );
  return most === Infinity ? UNLIMITED_AT_ONCE : most;
}

function createHelperConnection(scenario: Scenario, name: string, vhost: string | undefined) {
  return {
    name,
    count: 1,
    line: 1,
    via: [{ kind: 'node', name: chooseDeclaringNode(scenario.nodes) }] as const,
    startUs: 0,
    stopUs: null,
    reconnectUs: SECOND_US,
    heartbeatUs: 60 * SECOND_US,
    ...(vhost !== undefined && { vhost }),
  };
}

/** A consumer that the scenario does not have, and that takes messages at once. */
export function createHelperConsumer(
  scenario: Scenario,
  name: string,
  vhost: string | undefined,
  queue: string,
): ConsumeWorkload {
  return { ...createHelperConnection(scenario, name, vhost), ...CONSUMING, queue };
}

/** A publisher that the scenario does not have, and that fills a queue as fast as it can. */
export function createDirectPublisher(
  scenario: Scenario,
  { vhost, name }: { readonly vhost: string; readonly name: string },
  bodyBytes: number,
): PublishWorkload {
  return {
    ...createHelperConnection(scenario, `filling ${vhost}/${name}`, vhost),
    ...PUBLISHING,
    exchange: '',
    routingKeys: [name],
    ratePerSecond: null,
    persistent: true,
    bodyBytes,
    headers: [],
    expirationUs: null,
  };
}

/** The same consumer without delays or arguments, present from the start until `stopUs`. */
export function makeInstant(consumer: ConsumeWorkload, stopUs: number | null): ConsumeWorkload {
  const { declare, count, numbered } = consumer;
  const { concurrency: _concurrency, channels: _channels, batch: _batch, ...single } = consumer;
  return { ...single, ...CONSUMING, declare, count: numbered === true ? count : 1, startUs: 0, stopUs };
}

/** The rate that one consumer is given at most, so that its processing time stays well above the timer's slack. */
const PACED_PER_SECOND_MAX = 1_000;

/** Makes a helper take a backlog at this rate. */
export function paceConsumer(helper: ConsumeWorkload, perSecond: number, startUs: number): ConsumeWorkload {
  const count = Math.ceil(perSecond / PACED_PER_SECOND_MAX);
  const processingTime = chooseProcessingTime(Math.round((count * SECOND_US) / perSecond));
  return { ...helper, count, startUs, prefetch: 50, processingTime };
}
