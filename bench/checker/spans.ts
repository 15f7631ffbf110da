/** The periods of a run in which a client waited, a fault lasted, or a node or queue was down. */
import { groupBy } from '../../sim/kernel/get-or-insert.ts';
import { OUTAGE_MIN_SECONDS } from '../../sim/analysis/result/ordering.ts';
import { isStaging } from '../../sim/scenario/chaos/clients.ts';
import { listClusters } from '../../sim/scenario/clusters.ts';
import type { Workload } from '../../sim/scenario/model.ts';
import { getWorkloadQueues } from '../../sim/scenario/workload-clients.ts';
import { fatesOf, streamsOf } from './fates.ts';
import { type TrackedDelivery, type JournalEvent, perRecording, type RunRecording } from './recording.ts';
import { largest, type AllowedRange } from './violation.ts';
import { describeRole, isOriginator } from '../../sim/scenario/workload-roles.ts';
import { findLastTurnUs } from '../../sim/scenario/queries/planned-size.ts';

export type WaitKind = 'confirm' | 'publish' | 'blocked' | 'delivery' | 'request';
export type SpanKind = WaitKind | 'fault' | 'outage' | 'failover';

const OUTAGE_MIN_US = OUTAGE_MIN_SECONDS * 1_000_000;

export const waitKinds: readonly SpanKind[] = ['confirm', 'publish', 'blocked', 'delivery', 'request'];

/**
 * A period, in microseconds. Its ends are ranges: a wait for a confirm begins somewhere between the previous confirm
 * and the next publish.
 */
export interface UncertainSpan {
  readonly kind: SpanKind;
  /** The clients, workloads, queues and nodes concerned; the main one first. */
  readonly names: readonly string[];
  readonly from: AllowedRange;
  readonly until: AllowedRange;
  /** The time for which the client was certainly kept waiting, by any reading. */
  readonly certainUs: number;
  /** True if the period had not ended when the client stopped. */
  readonly isOpen: boolean;
  /** Consumers wait although their queue is empty, because the broker no longer routes to it. */
  readonly isUnrouted?: boolean;
  /** No message waits for the consumers, in their queue or on its way to the broker. */
  readonly isIdle?: boolean;
}

export function measureSpan({ from, until }: UncertainSpan): AllowedRange {
  return { min: Math.max(0, until.min - from.max), max: until.max - from.min };
}

export const spansOf = perRecording((recording): readonly UncertainSpan[] => [
  ...publisherSpans(recording),
  ...consumerSpans(recording).map((span) => allowForHandler(span, recording)),
  ...linkSpans(recording),
  ...requestSpans(recording),
  ...listUnansweredCalls(recording),
  ...listRefusedSubscriptions(recording),
  ...pairedSpans(
    recording,
    'blocked',
    'workload',
    ['connection_blocked'],
    ['connection_unblocked', 'connection_lost'],
  ),
  ...pairedSpans(recording, 'fault', 'node', ['alarm_set'], ['alarm_cleared']),
  ...pairedSpans(recording, 'outage', 'node', ['outage_began'], ['node_started', 'node_resumed']),
  ...pairedSpans(recording, 'outage', 'queue', ['queue_down', 'leader_lost'], ['queue_up', 'queue_promoted']),
  ...faultSpans(recording),
]);

/** The longest time that any client waited. */
export function longestWait(spans: readonly UncertainSpan[]): AllowedRange {
  const waits = spans.filter(({ kind }) => waitKinds.includes(kind));
  // A slow publisher's pause is then the longest gap, and hides the ordinary confirm latency of the others.
  const confirmLatencyUs = waits.some(isBetweenTurns) ? OUTAGE_MIN_US : 0;
  return {
    // A publisher that skips its turns is not waiting for an answer.
    min: largest(
      waits
        .filter((span) => span.kind !== 'publish' && !isLatency(span, confirmLatencyUs))
        .map(({ certainUs }) => certainUs),
    ),
    max: largest(waits.map((span) => measureSpan(span).max)),
  };
}

/** The manual counts a delivery that is less than a second late as latency, and not as a wait. */
function isLatency({ kind, certainUs }: UncertainSpan, confirmLatencyUs: number): boolean {
  return kind === 'confirm' ? certainUs < confirmLatencyUs : kind === 'delivery' && certainUs < 1_000_000;
}

/** The pause between two messages of a slow publisher is no outage, even if the second confirm is slightly late. */
function isBetweenTurns(span: UncertainSpan): boolean {
  return span.kind === 'confirm' && span.certainUs < OUTAGE_MIN_US && measureSpan(span).max >= OUTAGE_MIN_US;
}

function exact(
  kind: SpanKind,
  names: readonly string[],
  fromUs: number,
  untilUs: number,
  isOpen = false,
): UncertainSpan {
  const from = { min: fromUs, max: fromUs };
  return { kind, names, from, until: { min: untilUs, max: untilUs }, certainUs: untilUs - fromUs, isOpen };
}

/** A caller waits without a break for as long as its unanswered calls overlap. */
function listUnansweredCalls(recording: RunRecording): readonly UncertainSpan[] {
  return [...recording.clients].flatMap(([client, workload]) => {
    if (workload.kind !== 'rpc' || workload.timeoutUs === null) return [];
    const waits: { readonly fromUs: number; untilUs: number }[] = [];
    for (const { timeUs, fields } of recording.events('call_timed_out')) {
      if (fields['workload'] !== client) continue;
      const [fromUs, last] = [timeUs - workload.timeoutUs, waits.at(-1)];
      if (last !== undefined && fromUs <= last.untilUs) last.untilUs = timeUs;
      else waits.push({ fromUs, untilUs: timeUs });
    }
    // Other calls may have been answered meanwhile.
    return waits.map(({ fromUs, untilUs }) => ({
      ...exact('request', [client, workload.name], fromUs, untilUs),
      certainUs: 0,
    }));
  });
}

function publisherSpans(recording: RunRecording): readonly UncertainSpan[] {
  const byClient = groupBy(recording.messages, ({ client }) => client);
  return [...recording.clients].flatMap(([client, workload]) => {
    if (workload.kind !== 'publish' && !(workload.kind === 'rpc' && workload.role === 'client')) return [];
    const { startUs, ratePerSecond, messages: limit } = workload;
    const messages = byClient.get(client) ?? [];
    const queues = new Set(messages.flatMap(({ copies }) => copies.map(({ queue }) => queue)));
    const names = [client, workload.name, ...queues];
    const turnUs = ratePerSecond === null ? 0 : 1_000_000 / ratePerSecond;
    const isDone = limit !== null && messages.length >= limit;
    const stopUs = isDone
      ? (messages.at(-1)?.publishedUs ?? startUs)
      : Math.min(workload.stopUs ?? Infinity, recording.endUs);
    /** The gaps between events, and the gap after the last one. */
    const gaps = (kind: WaitKind, times: readonly number[], lastUs: number): readonly UncertainSpan[] =>
      [...times, null].flatMap((timeUs, index) => {
        const fromUs = times[index - 1] ?? startUs;
        const until = { min: Math.min(timeUs ?? stopUs, recording.endUs), max: timeUs ?? lastUs };
        if (until.max <= fromUs) return [];
        const from = { min: fromUs, max: fromUs + turnUs };
        // Callers wait for replies between their publishes, and so do publishers without a rate for confirms.
        const isDue = workload.kind === 'publish' && (kind === 'confirm' || ratePerSecond !== null);
        const certainUs = isDue ? Math.max(0, until.min - from.max) : 0;
        return [{ kind, names, from, until, certainUs, isOpen: timeUs === null }];
      });
    const publishes = gaps(
      'publish',
      messages.map(({ publishedUs }) => publishedUs),
      stopUs,
    );
    if (workload.kind !== 'publish' || !workload.confirms) return publishes;
    const confirms = messages.flatMap(({ confirmedUs }) => confirmedUs ?? []).toSorted((a, b) => a - b);
    const lastUs = confirms.length < messages.length ? recording.endUs : stopUs;
    // A message that was published twice can be confirmed twice, and a wait may count from either.
    const repeats = messages.flatMap(({ reconfirmedUs }) => reconfirmedUs);
    const withRepeats =
      repeats.length === 0
        ? []
        : gaps(
            'confirm',
            [...confirms, ...repeats].toSorted((a, b) => a - b),
            lastUs,
          );
    return [...publishes, ...gaps('confirm', confirms, lastUs), ...withRepeats];
  });
}

/** The time that a consumer may need for one message, or between two polls. */
function busyUs(workload: Workload): number {
  if ('ack' in workload && workload.ack === 'never') return Infinity;
  if (workload.kind === 'get') return workload.everyUs;
  if (!('processingTime' in workload)) return 0;
  const time = workload.processingTime;
  return time.kind === 'fixed' ? time.us : time.p99Us;
}

/** The journal has deliveries, but a wait lasts from the end of one handler to the start of the next. */
function allowForHandler(span: UncertainSpan, { clients }: RunRecording): UncertainSpan {
  const { names, from, until, isOpen } = span;
  const workloads = names.flatMap((name) => clients.get(name) ?? []);
  const workUs = largest(workloads.map(busyUs).filter(Number.isFinite));
  return {
    ...span,
    from: { ...from, max: Math.max(from.max, Math.min(until.min, from.min + workUs)) },
    until: isOpen ? until : { ...until, max: until.max + workUs },
  };
}

/** The queues that a client consumes when the run ends, by their names in the journal. */
function queuesAtEnd(recording: RunRecording, client: string): readonly string[] {
  const concernsClient = ({ fields }: JournalEvent): boolean =>
    (fields['client'] ?? fields['workload']) === client;
  const movedUs = recording.events('client_moved').findLast(concernsClient)?.timeUs;
  const started = recording
    .events('consumer_started')
    .filter((event) => concernsClient(event) && event.timeUs >= (movedUs ?? 0))
    .map(({ fields }) => String(fields['queue']));
  if (started.length > 0) return [...new Set(started)];
  const delivered = recording.deliveries.findLast(
    (each) => each.client === client && each.timeUs >= (movedUs ?? 0),
  );
  if (delivered !== undefined) return [delivered.copy.queue];
  // Other clusters and virtual hosts add to the name of a queue.
  const workload = recording.clients.get(client)!;
  const isPlain = workload.vhost === undefined && listClusters(recording.scenario.nodes).length === 1;
  return isPlain ? getWorkloadQueues(workload) : [];
}

/** Gaps between deliveries. Consumers of a queue share its messages; each consumer of a stream gets all of them. */
function consumerSpans(recording: RunRecording): readonly UncertainSpan[] {
  const { clients, endUs } = recording;
  const streams = streamsOf(recording);
  const consumers = [...clients.keys()].flatMap((client) =>
    queuesAtEnd(recording, client).map((queue) => ({ client, queue })),
  );
  const toKey = (queue: string, client: string): string =>
    streams.has(queue) ? `${queue}\n${client}` : queue;
  const deliveries = groupBy(recording.deliveries, ({ client, copy }) => toKey(copy.queue, client));
  const groups = groupBy(consumers, ({ client, queue }) => toKey(queue, client));
  return [...new Set([...deliveries.keys(), ...groups.keys()])].flatMap((key) => {
    const queue = key.split('\n')[0]!;
    const own = deliveries.get(key) ?? [];
    const group = (groups.get(key) ?? []).map(({ client }) => client);
    const all = [...new Set([...group, ...own.map(({ client }) => client)])];
    const names = [queue, ...all, ...all.flatMap((client) => clients.get(client)?.name ?? [])];
    const present = group.filter((client) => {
      const { startUs, stopUs } = clients.get(client)!;
      return startUs < endUs && (stopUs ?? endUs) >= endUs;
    });
    const gaps = own.map((delivery, index) =>
      gapBefore(delivery, own[index - 1]?.timeUs ?? 0, names, recording),
    );
    // A gap that ends with a redelivery may also count from the arrival of the next new message.
    let newUs = 0;
    for (const [index, delivery] of [...own.entries()].toReversed()) {
      const gap = gaps[index]!;
      if (isNew(delivery, recording)) newUs = delivery.copy.routedUs;
      else {
        const sinceUs = newUs < delivery.timeUs ? newUs : findFirstRoutedUs(queue, gap, recording);
        gaps[index] = { ...gap, from: { ...gap.from, max: Math.max(gap.from.max, sinceUs) } };
      }
    }
    return [
      ...gaps,
      ...listGapsOfNewMessages(own, names, recording),
      lastGap(queue, own, present, names, recording),
    ];
  });
}

/**
 * The gaps between first deliveries, which a duplicate does not end. The wait within one begins once the consumers
 * are done and the next message is due. If that is lost, it ends with the last turn of a publisher.
 */
function listGapsOfNewMessages(
  deliveries: readonly TrackedDelivery[],
  names: readonly string[],
  recording: RunRecording,
): readonly UncertainSpan[] {
  const { clients, endUs } = recording;
  const firsts = deliveries.filter((each) => isNew(each, recording) && each.timeUs <= endUs);
  const publishers = [...clients.values()].filter(isOriginator);
  const paceUs = largest(publishers.map(({ ratePerSecond }) => 1_000_000 / (ratePerSecond ?? Infinity)));
  // A publisher uses its routing keys in turn, and only one of them may lead to this queue.
  const turnUs = largest(
    publishers.map(
      (each) =>
        (1_000_000 * (describeRole(each).publishes?.routingKeys.length || 1)) /
        (each.ratePerSecond ?? Infinity),
    ),
  );
  const starts = [...clients.values()].map(({ startUs }) => startUs);
  const stops = [...clients.values()].map((each) => each.stopUs ?? findLastTurnUs(each));
  let doneUs = 0;
  return [...firsts, null].flatMap((next, index) => {
    const previous = firsts[index - 1];
    const fromUs = previous?.timeUs ?? 0;
    const untilUs = next?.timeUs ?? endUs;
    const { handledUs = null, deliveries: own = [] } = previous?.copy ?? {};
    if (own.length === 1) doneUs = Math.max(doneUs, handledUs ?? 0);
    if (untilUs - fromUs < paceUs + 500_000) return [];
    const isWithin = (timeUs: number): boolean => fromUs < timeUs && timeUs < untilUs;
    const from = { min: fromUs, max: largest([fromUs, ...[doneUs, ...starts].filter(isWithin)]) + turnUs };
    return [...(next === null ? [] : [untilUs]), ...stops.filter(isWithin)].map((lastUs) => ({
      kind: 'delivery' as const,
      names,
      from,
      until: { min: lastUs - turnUs, max: lastUs },
      certainUs: 0,
      isOpen: false,
    }));
  });
}

/** What other readers of a stream have received is still new to this one. */
function isNew(delivery: TrackedDelivery, recording: RunRecording): boolean {
  const { queue, deliveries } = delivery.copy;
  const isStream = streamsOf(recording).has(queue);
  return deliveries.find(({ client }) => !isStream || client === delivery.client) === delivery;
}

/** The first new message of a long gap, which the queue may have lost. 0 if there is none. */
function findFirstRoutedUs(queue: string, { from, until }: UncertainSpan, { copies }: RunRecording): number {
  if (until.min - from.min < 1_000_000) return 0;
  const first = copies.find((copy) => copy.queue === queue && copy.routedUs > from.min);
  return first !== undefined && first.routedUs < until.min ? first.routedUs : 0;
}

function arrivalUs(recording: RunRecording, client: string, beforeUs: number): number {
  const move = recording
    .events('client_moved')
    .findLast(({ fields, timeUs }) => fields['client'] === client && timeUs <= beforeUs);
  return Math.max(move?.timeUs ?? 0, recording.clients.get(client)?.startUs ?? 0);
}

function gapBefore(
  delivery: TrackedDelivery,
  previousUs: number,
  names: readonly string[],
  recording: RunRecording,
): UncertainSpan {
  const { client, timeUs, copy } = delivery;
  const workload = recording.clients.get(client);
  const isDirect = copy === copy.message.copies[0] || copy.routedUs === copy.message.copies[0]!.routedUs;
  const readyUs = Math.max(previousUs, arrivalUs(recording, client, timeUs));
  const returnedUs = copy.absences.findLast(({ untilUs }) => untilUs <= timeUs)?.untilUs ?? 0;
  const from = {
    min: previousUs,
    max: Math.max(readyUs, returnedUs, isDirect ? copy.message.publishedUs : copy.routedUs),
  };
  // A redelivery may be delayed on purpose.
  const isDue = workload !== undefined && isNew(delivery, recording) && timeUs <= recording.endUs;
  // A freeze that only stages a backlog is no wait.
  const stagedUs = recording.scenario.chaos.flatMap(({ action, when, forUs }) =>
    isStaging(action) && when.kind === 'at' && when.atUs < timeUs ? when.atUs + forUs! : [],
  );
  const idleUs = Math.max(readyUs, delivery.previousUs, copy.storedUs ?? timeUs, ...stagedUs);
  const absentUs = copy.absences.reduce(
    (sum, { fromUs, untilUs }) => sum + Math.max(0, Math.min(untilUs, timeUs) - Math.max(fromUs, idleUs)),
    0,
  );
  const certainUs = isDue ? timeUs - idleUs - absentUs - busyUs(workload) : 0;
  const until = { min: timeUs, max: timeUs };
  return { kind: 'delivery', names, from, until, certainUs: Math.max(0, certainUs), isOpen: false };
}

/** The time after the last delivery. Consumers wait in it if messages for them are left, or are routed nowhere. */
function lastGap(
  queue: string,
  deliveries: readonly TrackedDelivery[],
  present: readonly string[],
  names: readonly string[],
  recording: RunRecording,
): UncertainSpan {
  const { endUs, clients } = recording;
  const { judgeCopy } = fatesOf(recording);
  const lastUs = deliveries.findLast(({ timeUs }) => timeUs <= endUs)?.timeUs ?? 0;
  const arrivedUs = Math.min(...present.map((client) => arrivalUs(recording, client, endUs)));
  const isStream = streamsOf(recording).has(queue);
  const waiting = recording.copies
    .filter((copy) => copy.queue === queue && copy.storedUs !== null)
    .filter((copy) =>
      isStream
        ? copy.storedUs! > Math.max(lastUs, arrivedUs + SUBSCRIBING_US) && judgeCopy(copy) !== 'gone'
        : copy.deliveries.length === 0 && ['waiting', 'unreachable'].includes(judgeCopy(copy)),
    )
    .map(({ storedUs }) => storedUs!);
  // A delayed message on a node that is down is awaited from the time at which it is due.
  for (const { delay } of recording.messages)
    if (delay?.isStranded && delay.heldFor.includes(queue)) waiting.push(delay.dueUs);
  // A consumer of several queues is not starved if one of them is merely no longer routed to.
  const servedUs = recording.deliveries.findLast(({ client }) => present.includes(client))?.timeUs ?? 0;
  // A returned message is its publisher's again.
  const missed = recording.messages.flatMap(({ unroutable, returns }) =>
    returns === 0 &&
    unroutable?.queue === queue &&
    unroutable.timeUs > Math.max(lastUs, arrivedUs + SUBSCRIBING_US)
      ? [unroutable.timeUs]
      : [],
  );
  const dueUs = Math.min(earliest(waiting), servedUs > lastUs ? Infinity : earliest(missed));
  const isOpen = present.length > 0 && dueUs < endUs;
  const feeders = new Set(
    recording.copies.filter((copy) => copy.queue === queue).map(({ message }) => message.client),
  );
  const isHeldUp = recording.messages.some(
    ({ client, publishedUs, copies, unroutable }) =>
      feeders.has(client) && publishedUs > lastUs && copies.length === 0 && unroutable === null,
  );
  const sinceUs = isOpen ? Math.max(lastUs, arrivedUs, dueUs) : endUs;
  const workUs = Math.min(...present.map((client) => busyUs(clients.get(client)!)));
  // Behind a delay queue, the last message is due that much later.
  const delayUs = largest(
    deliveries.flatMap(({ copy }) => (copy.isDeadLetter ? copy.routedUs - copy.message.publishedUs : [])),
  );
  // A delivery that is never settled stays pending, even if no other message follows.
  const isUnsettled = recording.copies.some(
    (copy) =>
      copy.queue === queue &&
      copy.deliveries.length > 0 &&
      (copy.handledUs ?? Infinity) >= endUs &&
      !copy.isAutoAcked,
  );
  const untilUs = isOpen ? endUs : Math.max(lastUs, Math.min(findPublishingEndUs(recording), endUs));
  return {
    kind: 'delivery',
    names,
    from: {
      min: lastUs,
      max: isOpen ? Math.max(sinceUs, waiting.length > 0 ? earliest(waiting) : 0) : lastUs,
    },
    until: { min: untilUs, max: isUnsettled ? endUs : Math.min(endUs, untilUs + delayUs) },
    certainUs: isOpen ? Math.max(0, endUs - sinceUs - workUs) : 0,
    isOpen,
    isUnrouted: isOpen && waiting.length === 0,
    isIdle: !isOpen && !isHeldUp,
  };
}

/** The time from which no client has anything left to publish. Consumers of an empty queue are then merely idle. */
const findPublishingEndUs = perRecording(({ clients, messages, endUs }): number => {
  const byClient = groupBy(messages, ({ client }) => client);
  return largest(
    [...clients].map(([client, workload]) => {
      if (workload.kind !== 'publish' && workload.kind !== 'rpc') return 0;
      const sent = byClient.get(client) ?? [];
      const isDone = workload.kind === 'publish' && sent.length >= (workload.messages ?? Infinity);
      return isDone ? largest(sent.map(({ lastAttemptUs }) => lastAttemptUs)) : (workload.stopUs ?? endUs);
    }),
  );
});

function earliest(timesUs: readonly number[]): number {
  return timesUs.reduce((first, timeUs) => Math.min(first, timeUs), Infinity);
}

/** A new consumer cannot expect the messages that are published while it connects and subscribes. */
const SUBSCRIBING_US = 1_000_000;

/** For the source queue of each shovel or federation link: the time since the link last moved a message. */
function linkSpans(recording: RunRecording): readonly UncertainSpan[] {
  const { judgeCopy } = fatesOf(recording);
  const links = recording
    .events('link_running')
    .map(({ fields }) => [String(fields['queue']), String(fields['link'])]);
  return [...new Map(links.map(([queue = '', link = '']) => [queue, link]))].flatMap(([queue, link]) => {
    const copies = recording.copies.filter((copy) => copy.queue === queue);
    const left = copies.filter((copy) => ['waiting', 'unreachable'].includes(judgeCopy(copy)));
    const moved = copies.filter(
      ({ isForwarded, finishedUs }) => isForwarded && finishedUs <= recording.endUs,
    );
    const movedUs = largest(moved.map(({ finishedUs }) => finishedUs));
    const sinceUs = Math.max(movedUs, earliest(left.map(({ routedUs }) => routedUs)));
    if (sinceUs >= recording.endUs) return [];
    const startedUs = recording.events('link_running').find(({ fields }) => fields['link'] === link)!.timeUs;
    // Federation takes only what its consumers ask for, so the wait is not certain.
    const span = exact('delivery', [queue, link], movedUs, recording.endUs, true);
    return [{ ...span, from: { min: movedUs, max: Math.max(sinceUs, startedUs) }, certainUs: 0 }];
  });
}

/** Waits for the answers to declarations and subscriptions. */
function requestSpans(recording: RunRecording): readonly UncertainSpan[] {
  const answered = recording
    .events('declaration_answered', 'subscribed_late', 'request_abandoned')
    .map(({ timeUs, fields }) => {
      const names = [String(fields['client'] ?? fields['workload']), String(fields['workload'])];
      return {
        ...exact('request', names, timeUs - Number(fields['latency']) * 1_000_000, timeUs),
        certainUs: 0,
      };
    });
  const gaps = [...recording.clients].flatMap(([client, { kind, name, startUs, stopUs }]) => {
    if (kind !== 'declare') return [];
    const times = recording
      .events('declaration_answered')
      .filter(({ fields }) => fields['workload'] === client);
    const ends = [...times.map(({ timeUs }) => timeUs), Math.min(stopUs ?? Infinity, recording.endUs)];
    return ends.map((untilUs, index) => ({
      ...exact('request', [client, name], ends[index - 1] ?? startUs, untilUs, index === times.length),
      certainUs: 0,
    }));
  });
  return [...answered, ...gaps];
}

/** A consumer whose attempts to subscribe again are refused waits, even if its queue has no messages. */
function listRefusedSubscriptions(recording: RunRecording): readonly UncertainSpan[] {
  const refusals = recording.events('channel_closed');
  return pairedSpans(
    recording,
    'request',
    'workload',
    ['connection_lost', 'channel_closed'],
    ['consumer_started'],
  )
    .filter(
      ({ names: [client], from, until }) =>
        recording.clients.get(client!)?.kind === 'consume' &&
        refusals.some(
          ({ fields, timeUs }) => fields['workload'] === client && timeUs > from.max && timeUs < until.min,
        ),
    )
    .map((span) => ({ ...span, certainUs: 0 }));
}

/** Periods from a record of one kind to the next record of another kind about the same client, node or queue. */
function pairedSpans(
  recording: RunRecording,
  kind: SpanKind,
  field: string,
  beginnings: readonly string[],
  ends: readonly string[],
): readonly UncertainSpan[] {
  const spans: UncertainSpan[] = [];
  const open = new Map<string, number>();
  const close = (name: string, untilUs: number, isOpen: boolean): void => {
    const names = [name, recording.clients.get(name)?.name ?? name];
    if (open.has(name)) spans.push(exact(kind, names, open.get(name)!, untilUs, isOpen));
    open.delete(name);
  };
  for (const { timeUs, fields } of recording.events(...beginnings, ...ends)) {
    if (timeUs >= recording.endUs) break;
    const name = String(fields[field]);
    if (ends.includes(String(fields['record']))) close(name, timeUs, false);
    else if (!open.has(name)) open.set(name, timeUs);
  }
  for (const name of [...open.keys()]) close(name, recording.endUs, true);
  return spans;
}

/** How long each step lasted, and how long after it queues had new leaders. */
function faultSpans(recording: RunRecording): readonly UncertainSpan[] {
  const steps = recording.events('fault_began');
  const ends = new Map(
    recording.events('fault_ended').map(({ fields, timeUs }) => [fields['fault'], timeUs]),
  );
  const faults = steps.flatMap(({ timeUs, fields }) => {
    const endedUs = ends.get(fields['fault']) ?? timeUs;
    const planned = recording.scenario.chaos.find(({ line }) => line === fields['line'])?.forUs ?? null;
    // A step without a duration, such as `kill`, lasts until a later step undoes it.
    const later = [...steps.map((step) => step.timeUs), recording.endUs].filter((each) => each > timeUs);
    const untils = planned === null ? [endedUs, ...later] : [endedUs, timeUs + planned];
    return untils.map((untilUs) => exact('fault', [], timeUs, untilUs));
  });
  const failovers = recording.events('queue_promoted').flatMap(({ timeUs, fields }) => {
    const names = [String(fields['queue']), String(fields['node'])];
    return steps
      .filter((step) => step.timeUs <= timeUs)
      .map((step) => exact('failover', names, step.timeUs, timeUs));
  });
  return [...faults, ...failovers];
}
