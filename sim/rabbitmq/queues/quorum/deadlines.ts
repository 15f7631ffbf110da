/**
 * Consumers of a quorum queue that lose their messages, because they have held them for too long (Q4-30) or because
 * their node is lost (QQ-20, Q4-32). Processes on a lost node may still live, but the queue does not count on them.
 * Delayed messages come back at their time (Q4-29).
 */
import type { Pid } from '../../../world/erlang/message.ts';
import { rulesByName } from '../../../catalog/rules/registry.ts';
import type { ChannelPid } from '../../broker/queue-type.ts';
import {
  renewExpiry,
  restoreCredit,
  returnAll,
  returnOne,
  updateOrRemove,
  type ApplyContext,
} from './fifo-checkout.ts';
import { activateNext, standDown, standsDownOnReturn } from './fifo-consumers.ts';
import type { FifoConsumer, FifoState } from './fifo-state.ts';

const { Q4_16, Q4_29, Q4_30, Q4_31, Q4_33, QQ_40, QQ_48 } = rulesByName;

export function retryDueMessages(state: FifoState, context: ApplyContext): void {
  for (const queued of state.delayed.takeDue(context.timeUs)) {
    context.records.markRule(Q4_29);
    state.returns.push(queued);
  }
}

export function passDeadlines(state: FifoState, context: ApplyContext): void {
  if (!state.takeDeadline(context.timeUs)) return;
  let latest: FifoConsumer | undefined;
  let isAnyOverdue = false;
  for (const consumer of [...state.everyConsumer()]) {
    const { lostAtUs, status } = consumer;
    if (lostAtUs !== 0 && lostAtUs <= context.timeUs) {
      consumer.lostAtUs = 0;
      takeFrom(state, context, consumer);
      continue;
    }
    state.noteDeadline(lostAtUs);
    if (!takeOverdue(state, context, consumer)) continue;
    isAnyOverdue = true;
    if (status !== 'timed_out') latest = consumer;
  }
  if (isAnyOverdue) standDown(state);
  if (latest !== undefined && everybodyOwes(state)) context.records.leftOut(latest.id.pid, Q4_31);
  activateNext(state, context);
}

/** True if all consumers still owe answers for overdue messages. Then no consumer gets messages (Q4-31). */
function everybodyOwes(state: FifoState): boolean {
  for (const { status } of state.everyConsumer()) if (status !== 'timed_out') return false;
  return true;
}

/** Returns overdue messages. The consumer gets no new ones until it has settled these. True if there were any. */
function takeOverdue(state: FifoState, context: ApplyContext, consumer: FifoConsumer): boolean {
  const overdue: number[] = [];
  for (const [id, dueUs] of consumer.deadlines) {
    if (dueUs > context.timeUs) {
      state.noteDeadline(dueUs);
      break;
    }
    overdue.push(id);
  }
  if (overdue.length === 0) return false;
  for (const id of overdue) {
    returnOne(state, context, consumer, id, consumer.checkedOut.get(id)!, Q4_30, false);
    consumer.overdue.add(id);
  }
  restoreCredit(consumer, overdue.length);
  if (consumer.status === 'up' || consumer.status === 'fading') {
    consumer.before = consumer.status;
    consumer.status = 'timed_out';
  }
  context.effects.consumerTimedOut(consumer.id);
  updateOrRemove(state, context, consumer);
  return true;
}

/** Notes the late answer for a lost message. After the last one, the consumer gets new messages again (Q4-31). */
export function settleLate(consumer: FifoConsumer, id: number, { records }: ApplyContext): void {
  if (!consumer.overdue.delete(id) || consumer.overdue.size > 0 || consumer.status !== 'timed_out') return;
  records.markRule(Q4_31);
  consumer.status = consumer.before;
}

/** Handles the lost connection to a channel's process, and so to its node. */
export function loseSight(state: FifoState, context: ApplyContext, pid: Pid): void {
  context.records.markRule(state.version.rules.lostNode);
  if (state.config.keepsForLostNodesUs === null) takeFromAll(state, context, pid.node);
  else for (const consumer of state.listConsumers(pid)) suspect(state, context, consumer);
  if (!state.config.singleActive || state.config.keepsForLostNodesUs !== null) renewExpiry(state, context);
  for (const enqueuer of state.enqueuers.values()) {
    if (enqueuer.pid.node === pid.node) enqueuer.isSuspected = true;
  }
  // The search for another active consumer waits if consumers keep their messages for a while.
  if (state.config.keepsForLostNodesUs === null) activateNext(state, context);
  context.effects.monitorNode(pid.node);
}

/** Takes the messages of all consumers on this node at once (QQ-20). */
function takeFromAll(state: FifoState, context: ApplyContext, node: string): void {
  for (const consumer of state.consumers.noteLost(node)) {
    if (consumer.status === 'up') takeFrom(state, context, consumer);
    else if (state.config.singleActive) takeFromFormerActive(state, context, consumer);
  }
  for (const consumer of state.waiting.noteLost(node)) consumer.status = 'suspected';
}

/** Takes the messages of a single active consumer that was cancelled or outranked (QQ-48). */
function takeFromFormerActive(state: FifoState, context: ApplyContext, consumer: FifoConsumer): void {
  const isForgotten = standsDownOnReturn(state, consumer);
  context.records.markRule(QQ_48);
  if (consumer.status === 'cancelled') consumer.before = 'cancelled';
  takeFrom(state, context, consumer);
  if (!isForgotten) return;
  state.waiting.delete(consumer);
  context.records.leftOut(consumer.id.pid, QQ_48);
}

/** Returns the messages of a lost consumer. Another consumer may become active in its place. */
function takeFrom(state: FifoState, context: ApplyContext, consumer: FifoConsumer): void {
  const { config, version } = state;
  const isFailure = config.keepsForLostNodesUs === null;
  restoreCredit(consumer, consumer.checkedOut.size);
  consumer.status = 'suspected';
  returnAll(state, context, consumer, version.rules.lostNode, isFailure);
  if (consumer.before === 'cancelled') return updateOrRemove(state, context, consumer);
  if (!config.singleActive || state.consumers.get(consumer.key) !== consumer) return;
  state.consumers.delete(consumer.key);
  state.waiting.push(consumer);
  renewExpiry(state, context);
}

/**
 * Marks a consumer on a lost node. The consumer keeps its messages for a while. After a second notice of the loss it
 * becomes stuck: it gets no more messages and keeps its own, even when the time is over or the node returns (Q4-33). A
 * third notice starts the time again.
 */
function suspect(state: FifoState, context: ApplyContext, consumer: FifoConsumer): void {
  const { status } = consumer;
  if (status === 'suspected') return becomeStuck(context, consumer);
  if (status !== 'timed_out') consumer.before = status;
  consumer.status = 'suspected';
  consumer.lostAtUs = context.timeUs + state.config.keepsForLostNodesUs!;
  state.noteDeadline(consumer.lostAtUs);
  if (state.config.singleActive && state.consumers.get(consumer.key) === consumer)
    context.records.keptActive(consumer.id.pid, state.config.keepsForLostNodesUs!);
}

function becomeStuck({ records }: ApplyContext, consumer: FifoConsumer): void {
  consumer.status = 'stuck';
  consumer.lostAtUs = 0;
  const { pid } = consumer.id;
  records.markRule(Q4_33);
  records.leftOut(pid, Q4_33);
  for (const [, { message }] of consumer.checkedOut) records.lockedUp(message, pid, Q4_33);
}

/** Publishers and consumers on a returned node count again. They are monitored, in case they have ended. */
export function nodeReturned(state: FifoState, context: ApplyContext, node: string): void {
  const suspected = new Set<ChannelPid>();
  for (const enqueuer of state.enqueuers.values()) {
    if (enqueuer.pid.node !== node) continue;
    if (enqueuer.isSuspected) suspected.add(enqueuer.pid);
    enqueuer.isSuspected = false;
  }
  const publishers = [...suspected];
  state.consumers.noteUp(node);
  state.waiting.noteUp(node);
  for (const consumer of state.everyConsumer()) {
    const { status, id } = consumer;
    if (id.pid.node !== node || (status !== 'up' && status !== 'suspected')) continue;
    if (status === 'suspected') {
      suspected.add(id.pid);
      consumer.status = consumer.overdue.size > 0 ? 'timed_out' : consumer.before;
    }
    consumer.lostAtUs = 0;
    updateOrRemove(state, context, consumer);
  }
  for (const pid of suspected) context.effects.monitor(pid);
  const prompted = state.version.tellsReturnedConsumers ? [...suspected] : publishers;
  if (state.version.tellsReturned && prompted.length > 0) {
    const isSilent = context.effects.forgetsReturnedPublishers;
    context.records.markRule(isSilent ? QQ_40 : Q4_16);
    if (!isSilent) for (const pid of prompted) context.effects.notifyLeaderChange(pid);
  }
  activateNext(state, context);
}
