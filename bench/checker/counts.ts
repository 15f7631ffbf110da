/** Counts messages by what happened to them, for the whole run or for the clients and queues that a sentence names. */
import { groupBy } from '../../sim/kernel/get-or-insert.ts';
import type { Workload } from '../../sim/scenario/model.ts';
import { computeLongestWorkUs, isCaller, isOriginator } from '../../sim/scenario/workload-roles.ts';
import { type Fate, fatesOf, streamsOf } from './fates.ts';
import { jobsOf } from './jobs.ts';
import type { TrackedCopy, TrackedMessage, RunRecording } from './recording.ts';
import { exactly, type AllowedRange } from './violation.ts';

/** A part of a run. */
export interface Scope {
  readonly recording: RunRecording;
  readonly messages: readonly TrackedMessage[];
  readonly copies: readonly TrackedCopy[];
  readonly clients: readonly string[];
  /** The nodes that the sentence names. */
  readonly nodes: readonly string[];
}

export function wholeRun(recording: RunRecording, nodes: readonly string[] = []): Scope {
  const { messages, copies, clients } = recording;
  return { recording, messages, copies, clients: [...clients.keys()], nodes };
}

/** The messages that these clients published or received, or that were routed to these queues. */
export function buildScope(
  recording: RunRecording,
  names: readonly string[],
  nodes: readonly string[] = [],
): Scope {
  const clients = [...recording.clients]
    .filter(([client, { name }]) => names.includes(client) || names.includes(name))
    .map(([client]) => client);
  const copies = recording.copies.filter(
    ({ queue, message, deliveries }) =>
      names.includes(queue) ||
      clients.includes(message.client) ||
      deliveries.some(({ client }) => clients.includes(client)),
  );
  const routed = new Set(copies.map(({ message }) => message));
  const messages = recording.messages.filter((each) => routed.has(each) || clients.includes(each.client));
  return { recording, messages, copies, clients, nodes };
}

/** Only the confirmed messages of a scope, or only the others. */
export function byConfirm(scope: Scope, isConfirmed: boolean): Scope {
  const fits = ({ confirmedUs }: TrackedMessage): boolean => (confirmedUs !== null) === isConfirmed;
  const copies = scope.copies.filter(({ message }) => fits(message));
  return { ...scope, messages: scope.messages.filter(fits), copies };
}

/** Messages with one of the `certain` fates. Those with a `possible` fate may be counted, too. */
export function countByFate(
  scope: Scope,
  certain: readonly Fate[],
  possible: readonly Fate[] = [],
): AllowedRange {
  const fates = scope.messages.map(fatesOf(scope.recording).judgeMessage);
  const min = fates.filter((fate) => certain.includes(fate)).length;
  return { min, max: min + fates.filter((fate) => possible.includes(fate)).length };
}

/** No record says whether anybody wanted an unroutable message, or whether an unanswered one would still arrive. */
const UNDECIDED: readonly Fate[] = ['unroutable', 'unwanted', 'retried', 'unread'];

export function lost(scope: Scope): AllowedRange {
  return countByFate(scope, ['gone'], [...UNDECIDED, 'unreachable']);
}

/** A nacked output of a service is lost work if its input never came back, which only its job shows. */
function countWithFailedOutputs(scope: Scope): AllowedRange {
  const { judgeMessage } = fatesOf(scope.recording);
  const meant = new Set(scope.messages);
  const failed = jobsOf(scope.recording)
    .filter(({ message, states }) => meant.has(message) && states.includes('gone'))
    .map(({ message }) => message)
    .filter((message) => judgeMessage(message) === 'nacked');
  const { min, max } = countByFate(scope, ['gone'], UNDECIDED);
  return { min, max: max + new Set(failed).size };
}

/** Messages that a consumer had to handle more than once. Each consumer of a stream reads it independently. */
export function duplicated({ copies, recording }: Scope): AllowedRange {
  const streams = streamsOf(recording);
  const repeated = copies.filter(({ queue, deliveries }) =>
    streams.has(queue)
      ? new Set(deliveries.map(({ client }) => client)).size < deliveries.length
      : deliveries.length > 1,
  );
  const handledTwice = repeated.filter(
    ({ deliveries, unhandled, deduplicated }) => deliveries.length - unhandled - deduplicated > 1,
  );
  // A consumer that moves to another cluster may get a message from the queue of the same name there again.
  const hasMoves = recording.events('client_moved').length > 0;
  const afterMove = copies.filter(
    (copy) =>
      hasMoves &&
      copy.deliveries.length > 0 &&
      copy.message.copies.some((other) => other.routedUs < copy.routedUs && other.deliveries.length > 0),
  );
  const messages = new Set(handledTwice.map(({ message }) => message));
  return { min: messages.size, max: new Set([...repeated, ...afterMove].map(({ message }) => message)).size };
}

/**
 * Messages that a publisher should have sent by its rate. The last turn may fall either way, and so may those before
 * its first publish, while it connected.
 */
function planned(workload: Workload, endUs: number, firstUs = workload.startUs): AllowedRange {
  if (!isOriginator(workload)) return exactly(0);
  const { ratePerSecond, messages, startUs, stopUs } = workload;
  if (ratePerSecond === null) return exactly(messages ?? 0);
  const countTurns = (fromUs: number): number =>
    (Math.max(0, Math.min(stopUs ?? endUs, endUs) - fromUs) * ratePerSecond) / 1_000_000;
  const bounded = (count: number): number => Math.max(0, Math.min(count, messages ?? count));
  // A buffer also keeps the turn at the start.
  const round = workload.kind === 'publish' && workload.buffer !== undefined ? Math.ceil : Math.floor;
  return { min: bounded(Math.ceil(countTurns(firstUs)) - 1), max: bounded(round(countTurns(startUs))) };
}

/** A caller that has made no call for so long, beyond the time that a reply may take, has ceased to make any. */
const CEASED_US = 10_000_000;

/** A caller without a rate has no schedule: it owes all its remaining calls, or none. */
function isStillCalling({ clients, endUs }: RunRecording, spec: Workload, lastUs = spec.startUs): boolean {
  if (!isCaller(spec) || spec.ratePerSecond !== null) return false;
  const all = [...clients.values()];
  const replyUs = spec.timeoutUs ?? all.filter(isCaller).length * Math.max(...all.map(computeLongestWorkUs));
  return Math.min(spec.stopUs ?? endUs, endUs) < lastUs + replyUs + CEASED_US;
}

function plannedAndUnsent({ recording, clients, messages }: Scope): {
  planned: AllowedRange;
  unsent: AllowedRange;
} {
  const byClient = groupBy(messages, ({ client }) => client);
  const total = { planned: { min: 0, max: 0 }, unsent: { min: 0, max: 0 } };
  for (const client of clients) {
    const own = byClient.get(client) ?? [];
    const sent = own.length;
    const spec = recording.clients.get(client)!;
    const plan = isStillCalling(recording, spec, own.at(-1)?.publishedUs)
      ? exactly(sent)
      : planned(spec, recording.endUs, own[0]?.publishedUs);
    for (const bound of ['min', 'max'] as const) {
      total.planned[bound] += Math.max(sent, plan[bound]);
      total.unsent[bound] += Math.max(0, plan[bound] - sent);
    }
  }
  return total;
}

/** Copies that no consumer has received and that were in their queue when the run ended. */
function backlog({ copies, recording }: Scope): readonly TrackedCopy[] {
  const { judgeCopy } = fatesOf(recording);
  return copies
    .filter(({ isDeadLetter, routedUs }) => !isDeadLetter || routedUs <= recording.endUs)
    .filter((copy) => judgeCopy(copy) === 'waiting' || judgeCopy(copy) === 'unreachable');
}

/** Closing the clients requeues what they hold, which may then expire. */
function isUnfinished(
  { deliveries, handledUs, isAutoAcked, endings, drains }: TrackedCopy,
  { endUs }: RunRecording,
): boolean {
  // In a split brain, one leader may drop a message that the other still holds.
  const isHeldAtEnd = drains > 0 || endings.some(({ timeUs }) => timeUs >= endUs);
  return (
    deliveries.length > 0 &&
    handledUs === null &&
    !isAutoAcked &&
    (isHeldAtEnd || endings.every(({ how }) => how === 'dead_lettered'))
  );
}

/** A stream keeps what its readers have read, and what was there before them. */
function countUnread({ messages, recording }: Scope): AllowedRange {
  const meant = new Set(messages);
  const waiting = jobsOf(recording).filter(
    ({ message, states }) => meant.has(message) && states.includes('waiting'),
  );
  return exactly(new Set(waiting.map(({ message }) => message)).size);
}

/** For each stream, the messages after the last one that it has delivered. */
function countAheadOfReaders({ copies, recording }: Scope): readonly AllowedRange[] {
  return [...streamsOf(recording)].flatMap((stream) => {
    const log = copies
      .filter(({ queue, storedUs }) => queue === stream && storedUs !== null)
      .toSorted((a, b) => a.storedUs! - b.storedUs!);
    const last = log.findLastIndex(({ deliveries }) => deliveries.length > 0);
    return last === -1 ? [] : exactly(log.length - 1 - last);
  });
}

function isSplit(queue: string, { run }: RunRecording): boolean {
  const views = Object.values(run.result.views).flatMap((view) => view[queue] ?? []);
  return new Set(views.filter(({ state }) => state === 'running').map(({ master }) => master)).size > 1;
}

function count<T>(items: readonly T[], holds: (item: T) => boolean): AllowedRange {
  return exactly(items.filter(holds).length);
}

function sum<T>(items: readonly T[], getValue: (item: T) => number): AllowedRange {
  return exactly(items.reduce((total, item) => total + getValue(item), 0));
}

function between(some: AllowedRange, more: AllowedRange): AllowedRange {
  return { min: some.min, max: more.max };
}

function eventCount({ recording, clients }: Scope, type: string): AllowedRange {
  return count(recording.events(type), ({ fields }) => clients.includes(String(fields['workload'])));
}

/** For each kind of count, the values that a true sentence can state. */
export const counters = {
  // In a chain of services, a total counts the messages that entered it, and not the outputs of every stage.
  total: ({ messages, recording }) => [
    exactly(messages.length),
    count(messages, (message) => !recording.attempts.causes.has(message)),
  ],
  routable: (scope) => {
    const { min, max } = countByFate(scope, [], ['unroutable', 'unwanted']);
    return [{ min: scope.messages.length - max, max: scope.messages.length - min }];
  },
  planned: (scope) => [plannedAndUnsent(scope).planned],
  unsent: (scope) => [plannedAndUnsent(scope).unsent],
  // Unreachable messages count either all or not at all.
  lost: (scope) => [
    countByFate(scope, ['gone'], UNDECIDED),
    countByFate(scope, ['gone', 'unreachable'], UNDECIDED),
    countWithFailedOutputs(scope),
  ],
  lostFromQueue: ({ copies, recording }) => {
    const { judgeCopy, judgeMessage } = fatesOf(recording);
    const safe = copies.filter(({ message }) =>
      ['received', 'waiting', 'dropped', 'returned'].includes(judgeMessage(message)),
    );
    const messagesWith = (...fates: readonly string[]): number =>
      new Set(safe.filter((copy) => fates.includes(judgeCopy(copy))).map(({ message }) => message)).size;
    const stored = safe.filter((copy) => judgeCopy(copy) === 'gone' && copy.storedUs !== null);
    return [
      { min: new Set(stored.map(({ message }) => message)).size, max: messagesWith('gone', 'unwanted') },
    ];
  },
  unconfirmed: (scope) => [
    exactly(byConfirm(scope, false).messages.length),
    countByFate(
      byConfirm(scope, false),
      ['gone'],
      ['unreachable', 'unroutable', 'unwanted', 'blocked', 'unread', 'nacked', 'retried'],
    ),
  ],
  unreachable: (scope) => [countByFate(scope, ['unreachable'], ['retried'])],
  nacked: (scope) => [
    countByFate(scope, ['nacked'], ['retried']),
    count(scope.messages, ({ nacks }) => nacks > 0),
    sum(scope.messages, ({ nacks }) => nacks),
  ],
  returned: ({ messages }) => [
    count(messages, ({ returns }) => returns > 0),
    sum(messages, ({ returns }) => returns),
  ],
  blocked: (scope) => [countByFate(scope, ['blocked'])],
  unread: (scope) => [countByFate(scope, [], ['unread', 'blocked'])],
  unroutable: (scope) => [countByFate(scope, [], ['unroutable', 'unwanted', 'returned'])],
  duplicated: (scope) => [duplicated(scope)],
  queuedTwice: ({ messages }) => [
    count(messages, ({ attempts, copies }) => attempts > 1 && copies.some(({ drains }) => drains > 1)),
  ],
  redelivered: ({ copies }) => [
    sum(copies, ({ deliveries }) => deliveries.filter(({ isRedelivered }) => isRedelivered).length),
    sum(copies, ({ deliveries }) => Math.max(0, deliveries.length - 1)),
    count(copies, ({ deliveries }) => deliveries.some(({ isRedelivered }) => isRedelivered)),
  ],
  received: (scope) => [
    countByFate(scope, ['received']),
    countByFate(scope, ['received', 'returned']),
    count(scope.copies, ({ deliveries }) => deliveries.length > 0),
  ],
  waiting: (scope) => [
    countByFate(scope, ['waiting']),
    countByFate(scope, ['unreachable']),
    between(
      exactly(backlog(scope).length),
      exactly(
        backlog(scope).length + scope.copies.filter((copy) => isUnfinished(copy, scope.recording)).length,
      ),
    ),
    countUnread(scope),
    ...countAheadOfReaders(scope),
    // What the queue really held at the end, including messages whose acknowledgement was lost.
    exactly(scope.copies.filter(({ drainedUs }) => drainedUs !== null).length),
  ],
  dropped: (scope) => {
    const isDropped = ({ endings }: TrackedCopy): boolean =>
      endings.some(({ how }) => how !== 'dead_lettered');
    const ended = new Set(scope.copies.filter(isDropped).map(({ message }) => message));
    const cycles = scope.recording.events('dead_letter_cycle').length;
    return [
      { min: countByFate(scope, ['dropped']).min, max: ended.size + cycles },
      // A message can be rejected once in each of its queues, and again after it was republished.
      sum(scope.copies, ({ endings }) => endings.filter(({ how }) => how === 'rejected').length),
    ];
  },
  droppedCopies: ({ copies }) => {
    const drops = ({ endings }: TrackedCopy): number =>
      endings.filter(({ how }) => how === 'expired' || how === 'dropped_by_limit').length;
    return [
      between(
        count(copies, (copy) => drops(copy) > 0),
        sum(copies, drops),
      ),
    ];
  },
  overdue: ({ copies }) => [
    between(
      exactly(1),
      count(copies, ({ deliveries, endings }) => deliveries.length === 0 || endings.length > 0),
    ),
  ],
  heldBack: (scope) => [
    between(
      count(scope.copies, ({ isLockedUp, isFinished }) => isLockedUp && !isFinished),
      count(scope.copies, ({ isLockedUp, deliveries }) => isLockedUp || deliveries.length === 0),
    ),
  ],
  unacknowledged: ({ copies, recording }) => [
    between(
      count(
        copies,
        (copy) => isUnfinished(copy, recording) && copy.deliveries.length > 2 && copy.endings.length === 0,
      ),
      count(copies, (copy) => isUnfinished(copy, recording)),
    ),
  ],
  ackedYetWaiting: ({ copies }) => [
    count(copies, ({ handledUs, drains }) => handledUs !== null && drains > 0),
  ],
  oneSided: ({ copies, nodes, recording }) =>
    nodes.map((node) => {
      const own = copies.filter(
        ({ deliveries, endings, storedOn }) =>
          deliveries.length === 0 &&
          storedOn.includes(node) &&
          endings.every(({ timeUs }) => timeUs > recording.endUs),
      );
      return between(
        count(
          own,
          ({ queue, storedOn, holders, drains }) =>
            isSplit(queue, recording) && storedOn.length === 1 && holders.length + drains > 0,
        ),
        exactly(own.length),
      );
    }),
  deadLetters: ({ copies, recording }) => [
    // A queue holds a republished message once for each arrival.
    between(
      count(copies, ({ isKeptDeadLetter, endings }) => isKeptDeadLetter && endings.length === 0),
      sum(copies, ({ isKeptDeadLetter, arrivals, endings }) =>
        isKeptDeadLetter ? arrivals - endings.length : 0,
      ),
    ),
    count(copies, ({ isDeadLetter }) => isDeadLetter),
    count(copies, ({ endings }) => endings.some(({ how }) => how === 'dead_lettered')),
    exactly(recording.events('dead_letter_cycle').length),
    exactly(new Set(recording.events('dead_letter_cycle').map(({ fields }) => fields['message'])).size),
  ],
  skipped: ({ recording }) => [
    between(
      exactly(0),
      sum(recording.events('stream_jumped'), ({ fields }) =>
        Math.max(0, Number(fields['offset']) - Number(fields['expected'])),
      ),
    ),
  ],
  forwarded: ({ copies }) => [
    between(
      exactly(0),
      count(copies, ({ isForwarded }) => isForwarded),
    ),
  ],
  crashes: (scope) => [
    exactly(scope.recording.events('consumer_died').length),
    exactly(new Set(scope.recording.events('consumer_died').map(({ fields }) => fields['message'])).size),
  ],
  calls: (scope) => [eventCount(scope, 'call_made'), eventCount(scope, 'call_timed_out')],
} as const satisfies Record<string, (scope: Scope) => readonly AllowedRange[]>;

export type CountKind = keyof typeof counters;
