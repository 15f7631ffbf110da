/** Notes on consumers that never get their turn, and on messages that wait with a consumer. */
import { getOrInsert, groupBy } from '../../kernel/get-or-insert.ts';
import type { History } from '../facts/cluster/history.ts';
import { DEFAULT_VHOST, formatDisplayName } from '../../world/records/resource-name.ts';
import type { Scenario, Workload } from '../../scenario/model.ts';
import { ScenarioQueueSettings } from '../../scenario/queries/queue-settings.ts';
import { getWorkloadClients } from '../../scenario/workload-clients.ts';
import {
  computeLongestWorkUs,
  isFinalConsumer,
  isPublisher,
  isSubscriber,
} from '../../scenario/workload-roles.ts';
import { listWaitingWorkloads, getPeriod } from '../result/wait-cause.ts';
import type { LedgerMetrics } from '../causes/ledger.ts';
import { hasQuorumPriorities } from './no-effect.ts';
import type { NoteMoments } from './moments.ts';
import type { Note, NoteOf } from '../notes/note.ts';
import { SECOND_US } from '../../time.ts';
import { createHostClusterLookup } from '../../scenario/declared.ts';

export function listConsumerNotes(
  scenario: Scenario,
  metrics: LedgerMetrics,
  history: History,
  moments: NoteMoments,
  endUs: number,
): readonly Note[] {
  const settings = new ScenarioQueueSettings(scenario);
  const consumers = groupConsumersByQueue(scenario);
  return [
    ...noteUrgentMessages(scenario, consumers, metrics, settings),
    ...noteIdleConsumers(scenario, consumers, metrics, settings, history),
    ...noteSlowWork(scenario, metrics, history),
    ...noteNeverAcknowledged(scenario, metrics),
    ...noteLostAcks(consumers, metrics, settings),
    ...noteBeganAtEnd(scenario, metrics, settings, history, endUs),
    ...noteLateSubscriptions(scenario, moments),
  ];
}

/** Shortest wait of an urgent message, and share of the wait of others, from which it is worth a note. */
const URGENT_WAIT_US = SECOND_US;
const URGENT_SHARE = 0.7;

/** Notes on urgent messages that waited as long as others. */
function noteUrgentMessages(
  { rabbitmq }: Scenario,
  consumers: ConsumersByQueue,
  { priorityWaits }: LedgerMetrics,
  settings: ScenarioQueueSettings,
): readonly Note[] {
  return [...groupBy(priorityWaits, ({ queue }) => queue)].flatMap(([queue, waits]): readonly Note[] => {
    const [urgent, ...others] = waits;
    const least = others.at(-1);
    if (urgent === undefined || least === undefined) return [];
    const { priority, medianUs: waitedUs } = urgent;
    // The time of a message includes its own processing.
    const workUs = Math.max(0, ...(consumers.get(queue) ?? []).map(computeLongestWorkUs));
    if (waitedUs - workUs < URGENT_WAIT_US || waitedUs < least.medianUs * URGENT_SHARE) return [];
    const { priority: lowest, medianUs: lowestUs, isLowerBound } = least;
    const note = { kind: 'urgent_waits', queue, priority, waitedUs, lowest, lowestUs, isLowerBound } as const;
    const type = settings.getType(queue) ?? 'classic';
    // `priority_without_effect` is the note for a queue type that has no priorities at all.
    if (type === 'stream' || (type === 'quorum' && !hasQuorumPriorities(rabbitmq))) return [];
    if (type === 'classic' && settings.of(queue, 'max-priority').length === 0)
      return [{ ...note, why: 'no_priorities', consumer: '', prefetch: 0 }];
    const consumer = consumers.get(queue)?.find((each) => getPrefetch(each) !== 1);
    if (consumer === undefined) return [];
    return [{ ...note, why: 'taken_ahead', consumer: consumer.name, prefetch: getPrefetch(consumer) }];
  });
}

function getPrefetch(workload: Workload): number {
  const ofConsumer = 'prefetch' in workload ? workload.prefetch : 0;
  const ofChannel = ('globalPrefetch' in workload && workload.globalPrefetch) || 0;
  return Math.min(ofConsumer || ofChannel, ofChannel || ofConsumer);
}

type ConsumersByQueue = ReadonlyMap<string, readonly Workload[]>;

function groupConsumersByQueue({ workloads }: Scenario): ConsumersByQueue {
  const consumers = new Map<string, Workload[]>();
  for (const workload of workloads) {
    if (!isSubscriber(workload)) continue;
    for (const queue of new Set([workload.queue, ...(workload.otherQueues ?? [])]))
      getOrInsert(consumers, formatDisplayName(workload.vhost ?? DEFAULT_VHOST, queue), () => []).push(
        workload,
      );
  }
  return consumers;
}

/** A client that consumes, and the number of messages that it got. */
interface Consuming {
  readonly name: string;
  readonly workload: Workload;
  readonly got: number;
}

/** True if the consumer had no need to acknowledge anything before it got its last message. */
function takesAll({ workload, got }: Consuming): boolean {
  const prefetch = getPrefetch(workload);
  return prefetch === 0 || prefetch >= got;
}

function getPriority({ workload }: Consuming): number {
  return 'arguments' in workload ? Number(workload.arguments['x-priority'] ?? 0) : 0;
}

/** The reason why these consumers of a queue are idle. `latencyUs` is the longest of its messages. */
function findIdleReason(
  idle: readonly Consuming[],
  busiest: Consuming,
  isSingle: boolean,
  latencyUs: number,
): NoteOf<'idle_consumers'>['why'] | null {
  const isOutranked = idle.every((client) => getPriority(client) < getPriority(busiest));
  if (isSingle || isOutranked) {
    if (busiest.got < BUSY) return null;
    return isSingle ? 'single_active_consumer' : 'lower_priority';
  }
  const workUs = computeLongestWorkUs(busiest.workload);
  const hadBacklog = workUs > 0 && Math.min(latencyUs, busiest.got * workUs) >= MUCH_LONGER * workUs;
  return hadBacklog && takesAll(busiest) ? 'taken_by_others' : null;
}

/** Number of messages that the other consumers must have received before a standby is worth a note. */
const BUSY = 20;

/** Notes on subscribed consumers that got nothing while others of the same queue worked. */
function noteIdleConsumers(
  scenario: Scenario,
  consumers: ConsumersByQueue,
  { byWorkload, byQueue, idleConsumers: idleClients, lastProgressUs }: LedgerMetrics,
  settings: ScenarioQueueSettings,
  history: History,
): readonly Note[] {
  const findCluster = createHostClusterLookup(scenario);
  const competes = ({ name, startUs, via }: Workload, rival: Workload): boolean =>
    history.client(name).hasConsumed &&
    !history.client(name).met('channel_closed') &&
    startUs < lastProgressUs &&
    findCluster(via[0]!.name) === findCluster(rival.via[0]!.name);
  return [...byQueue.keys()].flatMap((queue): readonly Note[] => {
    const clients = (consumers.get(queue) ?? []).flatMap((workload) =>
      getWorkloadClients(workload).map(({ name }) => ({
        name,
        workload,
        got: byWorkload.get(name)?.delivered ?? 0,
      })),
    );
    const busiest = clients.toSorted((a, b) => b.got - a.got)[0];
    if (busiest === undefined) return [];
    const idle = clients.filter(
      ({ name, workload }) => idleClients.has(name) && competes(workload, busiest.workload),
    );
    if (idle.length === 0) return [];
    const latencyUs = (byQueue.get(queue)?.end_to_end_latency_max ?? 0) * SECOND_US;
    const isSingle = settings.of(queue, 'single-active-consumer').some(({ value }) => value === true);
    const why = findIdleReason(idle, busiest, isSingle, latencyUs);
    if (why === null) return [];
    const names = idle.map(({ name }) => name);
    const prefetch = getPrefetch(busiest.workload);
    return [{ kind: 'idle_consumers', queue, clients: names, busiest: busiest.name, prefetch, why }];
  });
}

/** The longest time for which the scenario freezes the client. */
export function findLongestFreezeUs({ chaos }: Scenario, workload: string): number {
  const times = chaos.map(({ action, forUs }) =>
    action.verb === 'freeze_client' && action.workloads.includes(workload) ? (forUs ?? 0) : 0,
  );
  return Math.max(0, ...times);
}

/** Shortest median time until messages are handled, in times of the work on one message, that is worth a note. */
const MUCH_LONGER = 3;

/** Notes on consumers in which most messages wait behind others. */
function noteSlowWork(
  scenario: Scenario,
  { byQueue, waitCauses }: LedgerMetrics,
  history: History,
): readonly Note[] {
  const { workloads } = scenario;
  const firstPublishUs = Math.min(...workloads.flatMap((each) => (isPublisher(each) ? [each.startUs] : [])));
  return workloads.flatMap((workload): readonly Note[] => {
    // A consumer that starts after the first publish is skipped: its messages waited for its start.
    if (!isFinalConsumer(workload) || getPrefetch(workload) === 1 || workload.startUs > firstPublishUs)
      return [];
    const { name, line, vhost = DEFAULT_VHOST } = workload;
    const prefetch = getPrefetch(workload);
    const queue = formatDisplayName(vhost, workload.queue);
    const neededUs = computeLongestWorkUs(workload);
    if (neededUs < SECOND_US) return [];
    const medianUs = (byQueue.get(queue)?.end_to_end_latency_p50 ?? 0) * SECOND_US;
    // Messages also wait while their consumer is frozen, or their queue unreachable. That wait is not slow work.
    const outages = waitCauses.filter(
      (waitCause) =>
        waitCause.reason !== null &&
        (waitCause.queues.includes(queue) || listWaitingWorkloads(waitCause).includes(name)),
    );
    const heldUpS = Math.max(
      0,
      ...outages.map(getPeriod).map(({ from, until }) => (until ?? Infinity) - from),
    );
    const waitedForWorkUs = medianUs - Math.max(findLongestFreezeUs(scenario, name), heldUpS * SECOND_US);
    if (waitedForWorkUs < neededUs * MUCH_LONGER) return [];
    return [
      {
        kind: 'waits_for_slow_work',
        line,
        workload: name,
        queue,
        prefetch,
        workUs: neededUs,
        isUneven: workload.processingTime.kind !== 'fixed',
        medianUs,
        isPrivate: history.protocols.findSession(queue) !== undefined || workload.declare?.exclusive === true,
      },
    ];
  });
}

/** Notes on consumers that leave messages unacknowledged, and get others all the same. */
function noteNeverAcknowledged(
  { workloads }: Scenario,
  { byWorkload, waitCauses, work }: LedgerMetrics,
): readonly Note[] {
  const stuck = new Set(waitCauses.flatMap(listWaitingWorkloads));
  return workloads.flatMap((workload): readonly Note[] => {
    if (!isFinalConsumer(workload)) return [];
    const { name, line, queue, ack, stopUs } = workload;
    const isMeant = ack !== 'never' && (ack === 'auto' || workload.leavesUnanswered !== true);
    if (isMeant || stopUs !== null || stuck.has(name)) return [];
    const { delivered = 0, acked = 0 } = byWorkload.get(name) ?? {};
    const messages = delivered - acked;
    if (messages <= 0) return [];
    const waiting = work.groups.filter(
      ({ state, consumers }) => state === 'waiting' && consumers.includes(name),
    );
    const held = Math.min(
      messages,
      waiting.reduce((sum, { jobs }) => sum + jobs, 0),
    );
    return [{ kind: 'never_acknowledged', line, workload: name, queue, messages, held }];
  });
}

/** Notes on messages that wait again although a consumer has acknowledged them. */
function noteLostAcks(
  consumers: ConsumersByQueue,
  { ages }: LedgerMetrics,
  settings: ScenarioQueueSettings,
): readonly Note[] {
  return [...ages].flatMap(([queue, { ackedYetWaiting: messages }]): readonly Note[] => {
    const consumer = consumers.get(queue)?.[0];
    if (messages === 0 || consumer === undefined || settings.getType(queue) === 'stream') return [];
    const { line, name: workload, stopUs } = consumer;
    return [{ kind: 'acknowledged_in_vain', line, workload, queue, messages, stopped: stopUs !== null }];
  });
}

/** Notes on consumers of streams that came after all messages and did not ask for them. */
function noteBeganAtEnd(
  { workloads }: Scenario,
  { byWorkload, byQueue }: LedgerMetrics,
  settings: ScenarioQueueSettings,
  history: History,
  endUs: number,
): readonly Note[] {
  return workloads.flatMap((workload): readonly Note[] => {
    if (!isFinalConsumer(workload) || 'x-stream-offset' in workload.arguments) return [];
    if (workload.startUs >= endUs || !history.client(workload.name).hasConsumed) return [];
    const { name, line, vhost = DEFAULT_VHOST } = workload;
    const queue = formatDisplayName(vhost, workload.queue);
    const isStream = settings.getType(queue) === 'stream';
    const messages = byQueue.get(queue)?.published ?? 0;
    const got = byWorkload.get(name)?.delivered ?? 0;
    const connectedUs = history.client(name).connections.all[0]?.fromUs ?? Infinity;
    const publishers = workloads.filter(isPublisher);
    const cameFirst = publishers.length > 0 && publishers.every(({ startUs }) => connectedUs < startUs);
    if (!isStream || got > 0 || messages === 0 || cameFirst) return [];
    return [{ kind: 'began_at_end', line, workload: name, queue, messages }];
  });
}

/** Notes on consumers that waited for a subscription for longer than some client libraries would. */
function noteLateSubscriptions({ workloads }: Scenario, { subscribedLate }: NoteMoments): readonly Note[] {
  return workloads.flatMap(({ name: workload, line }): readonly Note[] => {
    const late = subscribedLate.get(workload);
    return late === undefined ? [] : [{ kind: 'subscribed_late', line, workload, ...late }];
  });
}
