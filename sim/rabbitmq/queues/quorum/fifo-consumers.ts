/** Consumers of a quorum queue: subscribing, cancelling, and the choice of the single active consumer (QQ-26). */
import { computeCreditLeft } from '../../broker/queue-type.ts';
import type { CommandOf, ConsumerId } from './commands.ts';
import { isSpent, updateOrRemove, type ApplyContext } from './fifo-checkout.ts';
import { FifoConsumer, type FifoState } from './fifo-state.ts';
import { rulesByName } from '../../../catalog/rules/registry.ts';

const { Q4_34 } = rulesByName;

/** Adds a consumer, or changes the settings of a known one. Messages that it holds count against its new credit. */
export function subscribe(
  state: FifoState,
  context: ApplyContext,
  { consumer: id, credit, noAck, priority, timeoutUs, isCredited }: CommandOf<'checkout'>,
): void {
  const { config, version } = state;
  context.effects.monitor(id.pid);
  const known = state.consumers.get(id.key);
  if (
    known !== undefined &&
    (!config.singleActive || findActiveConsumer(state) === undefined || known.status === 'up')
  ) {
    known.noAck = noAck;
    known.priority = priority;
    known.once = false;
    known.status = 'up';
    state.consumers.noteUp(id.pid.node);
    known.credit = Math.max(0, credit - known.checkedOut.size);
    return updateOrRemove(state, context, known);
  }
  const consumer = new FifoConsumer(id, credit, noAck, priority, false);
  consumer.subscribedAt = context.index;
  consumer.isCredited = isCredited === true;
  if (config.consumerTimeoutUs !== null && !noAck) consumer.timeoutUs = timeoutUs ?? config.consumerTimeoutUs;
  if (config.singleActive) {
    context.records.markRule(version.rules.singleActive);
    state.waiting.push(consumer);
    return activateNext(state, context);
  }
  state.consumers.add(consumer);
  updateOrRemove(state, context, consumer);
}

/** Sets the credit of an AMQP 1.0 receiver. A command that is applied twice grants nothing more (A1-4). */
export function grantCredit(
  state: FifoState,
  context: ApplyContext,
  { consumer: id, link }: CommandOf<'credit'>,
): void {
  const consumer = state.consumer(id);
  if (consumer === undefined || consumer.once) return;
  consumer.credit = computeCreditLeft(link, consumer.nextMessageId);
  updateOrRemove(state, context, consumer);
}

/** Cancels a consumer. It gets no more messages, and is removed when it has settled those that it holds. */
export function cancelConsumer(state: FifoState, context: ApplyContext, id: ConsumerId): void {
  const key = id.key;
  for (const standby of state.waiting.listOnChannel(id.pid))
    if (standby.key === key && standby.checkedOut.size === 0) state.waiting.delete(standby);
  const consumer = state.consumers.get(key);
  if (consumer === undefined) return;
  consumer.once = true;
  consumer.credit = 0;
  consumer.status = 'cancelled';
  updateOrRemove(state, context, consumer);
  if (state.config.singleActive) context.records.markRule(state.version.rules.singleActive);
  activateNext(state, context);
}

/**
 * Chooses the single active consumer. If there is none, the first waiting consumer becomes active. In versions with
 * priorities (Q4-34), a waiting consumer of higher priority replaces the active consumer, as soon as the active
 * consumer holds no messages. Until then the active consumer gets no new messages.
 */
export function activateNext(state: FifoState, context: ApplyContext): void {
  if (!state.config.singleActive) return;
  let current = findActiveConsumer(state);
  if (current !== undefined && state.version.priorities === 'none') return;
  if (current?.status === 'fading' && current.checkedOut.size === 0) {
    current.status = 'up';
    standInLine(state, current);
    current = undefined;
  }
  if (current !== undefined && state.waiting.priorityBound <= current.priority) return;
  const next = findFirstInLine(state);
  if (next === undefined) return;
  if (current !== undefined) {
    if (next.priority <= current.priority) return;
    if (current.checkedOut.size > 0) {
      if (current.status === 'suspected') forgetLoss(context, current);
      current.status = 'fading';
      return;
    }
    standInLine(state, current);
  }
  state.waiting.delete(next);
  state.consumers.add(next);
  updateOrRemove(state, context, next);
}

/**
 * Clears the deadline of a consumer on a lost node, because a consumer of higher priority waits for it. By that the
 * queue forgets the loss: the consumer keeps its messages, even when the time is over or the node returns (Q4-34; seen
 * on a real 4.3.6). Only a late answer, or the time limit for holding a message, frees them.
 */
function forgetLoss({ records }: ApplyContext, consumer: FifoConsumer): void {
  consumer.lostAtUs = 0;
  const { pid } = consumer.id;
  records.leftOut(pid, Q4_34);
  for (const [, { message }] of consumer.checkedOut) records.lockedUp(message, pid, Q4_34);
}

function standInLine(state: FifoState, consumer: FifoConsumer): void {
  state.consumers.delete(consumer.key);
  state.waiting.push(consumer);
}

/** The consumer that becomes active next: the first in line or, with priorities, the one that `goesBefore` all. */
function findFirstInLine({ waiting, version }: FifoState): FifoConsumer | undefined {
  let first: FifoConsumer | undefined;
  for (const consumer of waiting) {
    if (consumer.status !== 'up') continue;
    if (first === undefined || (version.priorities !== 'none' && goesBefore(consumer, first)))
      first = consumer;
  }
  return first;
}

/** True if `one` comes first: by higher priority, then larger credit, then earlier subscription (Q4-34). */
function goesBefore(one: FifoConsumer, other: FifoConsumer): boolean {
  if (one.priority !== other.priority) return one.priority > other.priority;
  if (one.credit !== other.credit) return one.credit > other.credit;
  return one.subscribedAt < other.subscribedAt;
}

/** Checks for a waiting consumer of higher priority, after a consumer has settled or returned messages (Q4-34). */
export function noteAnswer(state: FifoState, context: ApplyContext): void {
  if (state.version.priorities !== 'none') activateNext(state, context);
}

/** Puts the single active consumer back in line if it is late or unreachable and holds no messages (Q4-34). */
export function standDown(state: FifoState): void {
  if (!state.config.singleActive) return;
  for (const consumer of [...state.consumers.values()]) {
    if (consumer.status !== 'timed_out' && consumer.status !== 'suspected') continue;
    if (consumer.checkedOut.size === 0) standInLine(state, consumer);
  }
}

/** The active consumer. It stays active while its node is unreachable for a short time (Q4-34). */
function findActiveConsumer({ consumers }: FifoState): FifoConsumer | undefined {
  for (const consumer of consumers.values()) {
    const { status, before } = consumer;
    const standing = status === 'suspected' ? before : status;
    if (standing === 'up' || standing === 'fading') return consumer;
  }
  return undefined;
}

/**
 * True for a single active consumer that was about to hand over. Giving up its last message puts it back in line, even
 * if the reason is the end of its channel (QQ-39).
 */
export function standsDownOnReturn(state: FifoState, { status, checkedOut }: FifoConsumer): boolean {
  const [, last] = [...checkedOut].at(-1) ?? [];
  if (status !== 'fading' || last === undefined) return false;
  const returned = { ...last, acquiredCount: last.acquiredCount + 1, deliveryCount: last.deliveryCount + 1 };
  return state.version.updatesOnEveryReturn || isSpent(state, returned);
}
