/** What became of each message and each copy, decided one by one from the recording. */
import type { QueueAtEnd } from '../../sim/analysis/result/result.ts';
import { type TrackedCopy, type TrackedMessage, perRecording, type RunRecording } from './recording.ts';

/**
 * `waiting`: in a queue that clients can read. `unreachable`: in a queue that they cannot read. `dropped`: ended by a
 * limit, a TTL, a rejection or a purge. `moved`: dead-lettered, or forwarded by a shovel or federation link.
 * `unwanted`: its queue was deleted before it arrived, or it was a direct reply.
 */
export type CheckedCopyFate =
  | 'received'
  | 'waiting'
  | 'dropped'
  | 'unreachable'
  | 'moved'
  | 'unwanted'
  | 'gone';

/**
 * `blocked`: still unread on a connection that an alarm blocks. `unread`: the same for any other reason. `retried`:
 * nacked, and then published again without an answer.
 */
export type Fate =
  | Exclude<CheckedCopyFate, 'moved'>
  | 'returned'
  | 'rolled_back'
  | 'unroutable'
  | 'nacked'
  | 'retried'
  | 'blocked'
  | 'unread';

export interface Fates {
  readonly judgeMessage: (message: TrackedMessage) => Fate;
  readonly judgeCopy: (copy: TrackedCopy) => CheckedCopyFate;
}

export const fatesOf = perRecording((recording): Fates => {
  const deleted = namesIn(recording, 'queue_deleted', 'queue');
  const blocked = blockedAtEnd(recording);
  const disconnectedUs = new Map(
    recording
      .events('connection_lost', 'channel_closed')
      .filter(({ timeUs }) => timeUs < recording.endUs)
      .map(({ fields, timeUs }) => [fields['workload'], timeUs]),
  );
  const decideCopyFate = (copy: TrackedCopy): CheckedCopyFate => {
    if (copy.deliveries.length > copy.unhandled) return 'received';
    if (copy.drains > 0) return 'waiting';
    if (copy.endings.some(({ how }) => how !== 'dead_lettered')) return 'dropped';
    if (copy.endings.length > 0 || (copy.isForwarded && copy.isFinished)) return 'moved';
    if (copy.queue.startsWith('amq.rabbitmq.reply-to')) return 'unwanted';
    if (copy.storedUs === null) return deleted.has(copy.queue) ? 'unwanted' : 'gone';
    if (!copy.isFinished && copy.destroyedUs > recording.endUs && deleted.has(copy.queue)) return 'waiting';
    if (copy.isFinished || copy.holders.length === 0) return 'gone';
    return fateOfHeld(copy, recording, deleted.has(copy.queue));
  };
  const decideMessageFate = (message: TrackedMessage): Fate => {
    const fates = message.copies.map(decideCopyFate);
    const safe = (['received', 'waiting', 'dropped'] as const).find((fate) => fates.includes(fate));
    if (safe !== undefined) return safe;
    if (message.delay?.heldFor.length) return message.delay.isStranded ? 'unreachable' : 'waiting';
    if (message.returns > 0) return 'returned';
    if (message.isRolledBack) return 'rolled_back';
    if (message.confirmedUs === null && message.isNacked) return 'nacked';
    if (message.confirmedUs === null && message.nacks > 0) return 'retried';
    if (fates.includes('unreachable')) return 'unreachable';
    if (fates.length > 0) return fates.every((fate) => fate === 'unwanted') ? 'unwanted' : 'gone';
    if (message.unroutable !== null) return 'unroutable';
    if ((message.discardedUs ?? Infinity) < recording.endUs) return 'gone';
    if (message.publishedUs >= (blocked.get(message.client) ?? Infinity)) return 'blocked';
    return message.lastAttemptUs > (disconnectedUs.get(message.client) ?? -1) ? 'unread' : 'gone';
  };
  return { judgeMessage: decideMessageFate, judgeCopy: decideCopyFate };
});

/** True for an unanswered message of the last second, which only the closing of its client may have cut off. */
export function wasInFlightAtEnd(message: TrackedMessage, { endUs }: RunRecording): boolean {
  const { publishedUs, confirmedUs, nacks, returns, discardedUs, copies } = message;
  const isUnanswered = confirmedUs === null && nacks + returns === 0;
  const wasIntact =
    (discardedUs ?? Infinity) >= endUs &&
    copies.every(({ destroyedUs }) => destroyedUs < 0 || destroyedUs >= endUs);
  return publishedUs > endUs - 1_000_000 && isUnanswered && wasIntact;
}

/** The fate of a copy that some replica still has. A replica that the leader does not follow is of no use. */
export function fateOfHeld(copy: TrackedCopy, recording: RunRecording, wasDeleted: boolean): CheckedCopyFate {
  const { queue, holders } = copy;
  const { queues, views } = recording.run.result;
  const state = queues[queue];
  if (state === undefined) return wasDeleted ? 'gone' : 'unreachable';
  const others = Object.values(views).flatMap((view) => view[queue] ?? []);
  const leaders = [
    ...(isServing(omitForgotten(state, recording))
      ? [state.type === 'classic' ? state.master : state.leader]
      : []),
    ...others.filter((view) => view.state === 'running').map(({ master }) => master),
  ];
  if (leaders.length === 0)
    return state.state === 'syncing' && !recording.scenario.drain ? 'waiting' : 'unreachable';
  const isEmpty = others.length === 0 && measureDepth(state) === 0;
  const isLed = (node: string): boolean => leaders.includes(node) && !wasSuperseded(copy, node, recording);
  return !isEmpty && holders.some(isLed) ? 'waiting' : 'gone';
}

/** A node can promote an empty mirror beside its former leader, whose process keeps messages that no client finds. */
function wasSuperseded({ queue, storedUs }: TrackedCopy, node: string, recording: RunRecording): boolean {
  const promotion = recording
    .events('queue_promoted')
    .findLast(({ fields }) => fields['queue'] === queue && fields['node'] === node);
  return (
    promotion?.fields['messages'] === 0 &&
    promotion.timeUs > storedUs! &&
    recording.run.result.queues[queue]?.type === 'classic'
  );
}

/** A node that was removed from the cluster may still report itself as a member, which the leader does not believe. */
function omitForgotten(queue: QueueAtEnd, recording: RunRecording): QueueAtEnd {
  const known = queue.type === 'classic' ? undefined : recording.run.result.members[queue.leader ?? ''];
  if (queue.type === 'classic' || known === undefined || isServing(queue)) return queue;
  // A leader that served would have given its messages to the final drain.
  if (recording.scenario.drain && queue.messages_ready > 0) return queue;
  return { ...queue, members: queue.members.filter((node) => known.includes(node)) };
}

export function isServing(queue: QueueAtEnd): boolean {
  return (
    queue.state === 'running' && (queue.type === 'classic' || queue.online.length * 2 > queue.members.length)
  );
}

export function measureDepth(queue: QueueAtEnd): number {
  const kept = queue.type === 'quorum' ? (queue.messages_dlx ?? 0) + (queue.messages_delayed ?? 0) : 0;
  return queue.messages_ready + queue.messages_unacknowledged + kept;
}

/** The clients that are blocked when the run ends, each with the time at which its connection was opened. */
function blockedAtEnd(recording: RunRecording): ReadonlyMap<string, number> {
  const openedUs = new Map<string, number>();
  const blocked = new Map<string, number>();
  const types = ['connection_opened', 'connection_blocked', 'connection_unblocked', 'connection_lost'];
  for (const { timeUs, fields } of recording.events(...types)) {
    if (timeUs >= recording.endUs) break;
    const client = String(fields['workload']);
    if (fields['record'] === 'connection_opened') openedUs.set(client, timeUs);
    if (fields['record'] === 'connection_blocked') blocked.set(client, openedUs.get(client) ?? 0);
    else blocked.delete(client);
  }
  return blocked;
}

/** The values of one field in all records of a type. */
function namesIn(recording: RunRecording, type: string, field: string): ReadonlySet<string> {
  return new Set(recording.events(type).map(({ fields }) => String(fields[field])));
}

export const streamsOf = perRecording(
  (recording): ReadonlySet<string> =>
    new Set(
      recording
        .events('queue_declared')
        .filter(({ fields }) => fields['type'] === 'stream')
        .map(({ fields }) => String(fields['queue'])),
    ),
);
