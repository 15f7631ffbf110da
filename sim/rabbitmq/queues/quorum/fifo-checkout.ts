/**
 * Delivers messages and enforces limits (`checkout` and `evaluate_limit` of `rabbit_fifo`). Ready messages go to
 * consumers with credit, in turn. A queue over its limit drops messages or refuses publishes. Every command that can
 * change deliveries ends with a call of `checkout`. Messages expire only at the head.
 */
import type { BasicMessage } from '../../broker/amqp/basic-message.ts';
import { appendTo } from '../../../kernel/append-to.ts';
import { invariant } from '../../../kernel/invariant.ts';
import type { DeathReason } from '../../../world/records/messages.ts';
import { rulesByName, type Rule } from '../../../catalog/rules/registry.ts';
import { createDeliveryItem, type DeliveryItem } from './commands.ts';
import type { FifoConsumer, FifoState } from './fifo-state.ts';
import type { MachineEffects } from './machine-effects.ts';
import type { QuorumRecords } from './quorum-records.ts';
import { computeDelayUs, type QueuedMessage } from './waiting-messages.ts';

const { QQ_25, QQ_26, QQ_32, QQ_34, QQ_44 } = rulesByName;

/** Share of its limit below which a full queue accepts publishes again (`LOW_LIMIT`). */
const LOW_LIMIT = 0.8;

/** The surroundings of a command that is applied. */
export interface ApplyContext {
  /** Index of the entry in the log. */
  readonly index: number;
  /** Time at which the leader appended the entry. All members use this time, so that they get the same result. */
  readonly timeUs: number;
  /** Runs the consequences of the command. */
  readonly effects: MachineEffects;
  /** Writes them into the journal. */
  readonly records: QuorumRecords;
}

/** Delivers as many messages as possible and enforces the limits. */
export function checkout(state: FifoState, context: ApplyContext): void {
  const { total } = state;
  let served: FifoConsumer[] | undefined;
  for (let next = findNextConsumer(state, context); next !== null; next = findNextConsumer(state, context)) {
    if (next.batch === undefined) served = appendTo(served, next);
    next.batch = appendTo(next.batch, assign(state, context, next));
  }
  const expired = state.total < total;
  if (served !== undefined)
    for (const consumer of served) {
      context.effects.deliver(consumer.id, consumer.batch!);
      consumer.batch = undefined;
    }
  // Versions that drop the newest first also tell publishers first, the dead-letter worker among them (QQ-34).
  const tellsFirst = state.config.keepsDeadLetters && context.effects.dropsNewestFirst;
  if (!tellsFirst) handOutDeadLetters(state, context);
  if (enforceLimits(state, context) || expired) releaseCursors(state, context);
  if (tellsFirst) handOutDeadLetters(state, context);
}

function handOutDeadLetters({ config, deadLetters }: FifoState, { effects, records }: ApplyContext): void {
  if (!config.keepsDeadLetters) return;
  const items = deadLetters.handOut();
  if (items.length === 0) return;
  records.markRule(QQ_25);
  effects.deliverDeadLetters(deadLetters.workerPid!, items);
}

/** The consumer that gets the next message; null if no message is ready or no consumer has credit. */
function findNextConsumer(state: FifoState, context: ApplyContext): FifoConsumer | null {
  expire(state, context);
  while (state.messagesReady > 0) {
    const key = state.service.shift();
    if (key === undefined) return null;
    const consumer = state.consumers.get(key);
    if (consumer === undefined || consumer.credit === 0 || consumer.status !== 'up') continue;
    context.records.markRule(QQ_26);
    return consumer;
  }
  return null;
}

/** Gives the next message to this consumer. There must be a ready message. */
export function assign(state: FifoState, context: ApplyContext, consumer: FifoConsumer): DeliveryItem {
  const queued = state.takeNext();
  invariant(queued !== undefined, 'a quorum queue delivers only a ready message');
  invariant(consumer.credit > 0, 'a quorum queue delivers only within the credit of its consumer');
  const id = consumer.nextMessageId;
  consumer.nextMessageId += 1;
  consumer.credit -= 1;
  consumer.checkedOut.set(id, queued);
  state.readyBytes -= queued.bytes;
  updateOrRemove(state, context, consumer);
  if (consumer.timeoutUs !== null) {
    const dueUs = context.timeUs + consumer.timeoutUs;
    consumer.deadlines.set(id, dueUs);
    state.noteDeadline(dueUs);
  }
  const item = createDeliveryItem(id, queued);
  if (item.redelivered) context.records.markRule(state.version.rules.redelivered);
  context.records.taken(queued.message, item.redelivered, consumer.noAck, consumer.id.pid);
  return item;
}

/** Puts a consumer with credit into the service queue, or removes a `once` consumer without messages. */
export function updateOrRemove(state: FifoState, context: ApplyContext, consumer: FifoConsumer): void {
  if (consumer.once && consumer.credit === 0) {
    if (consumer.checkedOut.size > 0) return;
    state.consumers.delete(consumer.key);
    return renewExpiry(state, context);
  }
  if (consumer.credit > 0 && consumer.status === 'up' && state.consumers.get(consumer.key) === consumer) {
    state.service.push(consumer.key, consumer.priority);
  }
}

/** Starts the time of `x-expires` again (QQ-44). */
export function renewExpiry(state: FifoState, { timeUs, records }: ApplyContext): void {
  state.lastActiveUs = timeUs;
  if (state.config.expiresUs !== null) records.markRule(QQ_44);
}

/** Returns credit for messages that a consumer has settled or returned. */
export function restoreCredit(consumer: FifoConsumer, count: number): void {
  if (!consumer.once && !consumer.isCredited) consumer.credit += count;
}

/** Removes a message from the counts, because it has left the queue for good. */
export function forget(state: FifoState, { index }: QueuedMessage): void {
  state.takenIndexes.delete(index);
  state.total -= 1;
}

/**
 * Returns a message to the front of the queue, or delays it (Q4-29). A message that exceeds the delivery limit is
 * dropped instead. `isFailure` says whether this return counts against the limit (Q4-27). The result is the delay in
 * microseconds, or 0 if there is none.
 */
export function returnOne(
  state: FifoState,
  context: ApplyContext,
  consumer: FifoConsumer,
  id: number,
  queued: QueuedMessage,
  decidedBy: Rule,
  isFailure = true,
): number {
  const { config, version } = state;
  const acquiredCount = queued.acquiredCount + 1;
  const deliveryCount = queued.deliveryCount + (isFailure ? 1 : 0);
  release(consumer, id);
  const returned = { ...queued, acquiredCount, deliveryCount };
  if (isSpent(state, returned)) {
    die(state, context, returned, 'delivery_limit', version.rules.deliveryLimit);
    return 0;
  }
  // Returned messages go first, whatever their priority (Q4-26). The order of deliveries shows that.
  if (state.isPrioritised) context.records.markRule(version.rules.returned);
  const waitUs = computeDelayUs(config.delayedRetry, returned, isFailure);
  if (waitUs === 0) state.returns.push(returned);
  else state.delayed.add(returned, context.timeUs + waitUs);
  state.readyBytes += queued.bytes;
  context.records.requeued(queued.message, decidedBy, consumer.id.pid);
  return waitUs;
}

/** True if a returned message has exceeded the delivery limit. */
export function isSpent(
  { config, version }: FifoState,
  { acquiredCount, deliveryCount }: QueuedMessage,
): boolean {
  const limit = config.deliveryLimit;
  return limit !== null && (version.limitsFailures ? deliveryCount : acquiredCount) > limit;
}

/** Removes a message from those that a consumer holds. */
export function release(consumer: FifoConsumer, id: number): void {
  const wasHeld = consumer.checkedOut.delete(id);
  invariant(wasHeld, 'a delivery of a quorum queue is settled or returned only once');
  if (consumer.timeoutUs !== null) consumer.deadlines.delete(id);
}

/** Returns all messages that a consumer holds, oldest first. */
export function returnAll(
  state: FifoState,
  context: ApplyContext,
  consumer: FifoConsumer,
  decidedBy: Rule,
  isFailure = true,
): void {
  const held = [...consumer.checkedOut].toSorted(([a], [b]) => a - b);
  for (const [id, queued] of held) returnOne(state, context, consumer, id, queued, decidedBy, isFailure);
}

// --- limits ---------------------------------------------------------------------------------------------------

export function isOverLimit({ config, messagesLimited, readyBytes, deadLetters }: FifoState): boolean {
  const { maxLength, maxLengthBytes: maxBytes } = config;
  return (
    (maxLength !== null && messagesLimited > maxLength) ||
    (maxBytes !== null && readyBytes + deadLetters.bytes > maxBytes)
  );
}

/** True if a full queue accepts publishes again. Then it tells the publishers that it had refused. */
export function isBelowLowLimit({ config, messagesLimited, readyBytes, deadLetters }: FifoState): boolean {
  const { maxLength, maxLengthBytes: maxBytes } = config;
  if (maxLength === null && maxBytes === null) return false;
  return (
    (maxLength === null || messagesLimited <= Math.floor(maxLength * LOW_LIMIT)) &&
    (maxBytes === null || readyBytes + deadLetters.bytes <= Math.floor(maxBytes * LOW_LIMIT))
  );
}

/** Enforces the limits. Returns true if a message was dropped. */
export function enforceLimits(state: FifoState, context: ApplyContext): boolean {
  const { maxLength, maxLengthBytes: maxBytes, overflow } = state.config;
  if (maxLength === null && maxBytes === null) return false;
  if (overflow === 'drop-head') return dropHeads(state, context);
  if (isOverLimit(state)) {
    context.records.markRule(state.version.rules.lengthLimit);
    for (const enqueuer of state.enqueuers.values()) {
      if (enqueuer.isBlocked) continue;
      enqueuer.isBlocked = true;
      context.effects.tell(enqueuer.pid, 'reject_publish');
    }
  } else if (!state.wasBelowLowLimit && isBelowLowLimit(state)) unblockPublishers(state, context);
  return false;
}

export function unblockPublishers({ enqueuers }: FifoState, { effects, records }: ApplyContext): void {
  for (const enqueuer of enqueuers.values()) {
    if (enqueuer.isBlocked) records.markRule(QQ_32);
    enqueuer.isBlocked = false;
    effects.tell(enqueuer.pid, 'go');
  }
}

/** Drops messages at the head while the queue is too long. Delayed messages cannot be dropped. */
function dropHeads(state: FifoState, context: ApplyContext): boolean {
  let dropped: QueuedMessage[] | undefined;
  while (isOverLimit(state) && state.messagesReady > 0) {
    const queued = state.takeNext()!;
    state.readyBytes -= queued.bytes;
    dropped = appendTo(dropped, queued);
  }
  if (dropped === undefined) return false;
  if (dropped.length > 1 && context.effects.dropsNewestFirst) {
    context.records.markRule(QQ_34);
    dropped.reverse();
  }
  for (const queued of dropped) die(state, context, queued, 'maxlen', state.version.rules.lengthLimit);
  return true;
}

/** Removes expired messages, where the queue looks for them. */
export function expire(state: FifoState, context: ApplyContext): void {
  if (!state.mayExpire) return;
  const { timeUs } = context;
  for (let queued = state.takeExpired(timeUs); queued !== undefined; queued = state.takeExpired(timeUs)) {
    state.readyBytes -= queued.bytes;
    die(state, context, queued, 'expired', state.version.rules.expired);
  }
}

/** Ends a rejected, dropped or expired message. Its dead letter is sent once, or kept until its targets confirm it. */
export function die(
  state: FifoState,
  { records, effects }: ApplyContext,
  queued: QueuedMessage,
  reason: DeathReason,
  decidedBy: Rule,
): void {
  records.markRule(decidedBy);
  if (state.config.keepsDeadLetters) {
    state.total -= 1;
    state.deadLetters.add({ queued: { ...queued, message: addFailureCount(state, queued) }, reason });
    return records.kept(queued.message, reason, decidedBy);
  }
  records.died(queued.message, reason, decidedBy);
  effects.deadLetter(addFailureCount(state, queued), reason);
  forget(state, queued);
}

/** The message as its dead letter begins: with the failed deliveries that it carries along (V40-5). */
function addFailureCount({ version }: FifoState, { message, deliveryCount }: QueuedMessage): BasicMessage {
  return version.failuresTravel ? message.copyWithFailures(deliveryCount) : message;
}

// --- release of the log ---------------------------------------------------------------------------------------

/** Releases the part of the log before the oldest entry that is still needed. */
export function releaseCursors(state: FifoState, context: ApplyContext): void {
  if (state.messagesHeld === 0) {
    state.resetCursors();
    return context.effects.release(context.index, state);
  }
  const smallest = state.smallestIndex;
  if (smallest === undefined) return;
  let passed = 0;
  while (passed < state.cursors.length && state.cursors[passed]!.index < smallest) passed += 1;
  if (passed === 0) return;
  const cursor = state.cursors[passed - 1]!;
  state.cursors.splice(0, passed);
  context.effects.release(cursor.index, cursor.state);
}
