/** Applies the commands of a quorum queue to its state (`rabbit_fifo:apply/3`), in the same order on all members. */
import type { Pid } from '../../../world/erlang/message.ts';
import { rulesByName } from '../../../catalog/rules/registry.ts';
import { NO_RECORD } from '../../../kernel/record-values.ts';
import { computeTtlUs } from '../../broker/policies/queue-settings.ts';
import type { ChannelPid } from '../../broker/queue-type.ts';
import type { CommandOf, ConsumerId, FifoCommand, FifoReply } from './commands.ts';
import type { DeadLetterWorkerPid } from './dead-letter-worker.ts';
import { DeadLetters } from './dead-letters.ts';
import { putBacklog, takeBacklog } from './fifo-backlog.ts';
import {
  assign,
  checkout,
  die,
  enforceLimits,
  expire,
  forget,
  isBelowLowLimit,
  isOverLimit,
  release,
  releaseCursors,
  renewExpiry,
  restoreCredit,
  returnAll,
  returnOne,
  unblockPublishers,
  updateOrRemove,
  type ApplyContext,
} from './fifo-checkout.ts';
import type { FifoConfig } from './fifo-config.ts';
import { loseSight, nodeReturned, passDeadlines, retryDueMessages, settleLate } from './deadlines.ts';
import {
  activateNext,
  cancelConsumer,
  grantCredit,
  noteAnswer,
  standsDownOnReturn,
  subscribe,
} from './fifo-consumers.ts';
import { FifoConsumer, type Enqueuer, type FifoState } from './fifo-state.ts';
import type { BasicMessage } from '../../broker/amqp/basic-message.ts';

const { BRK_31, BRK_36, BRK_52, QQ_11, QQ_18, QQ_21, QQ_23, QQ_25, V40_5 } = rulesByName;
const { QQ_33, QQ_36, QQ_38, QQ_39, QQ_51, QQ_54 } = rulesByName;

const US_PER_MS = 1000;

/** Applies one command and returns the answer for its sender. */
export function applyCommand(state: FifoState, command: FifoCommand, context: ApplyContext): FifoReply {
  state.wasBelowLowLimit = isBelowLowLimit(state);
  switch (command.kind) {
    case 'switch_version':
      state.become(command.version);
      checkout(state, context);
      return 'ok';
    case 'note_versions':
      state.memberVersions = command.versions;
      return 'ok';
    case 'enqueue':
      if (command.isNew === true && isOld(state)) {
        context.records.ignored(command.message);
        return 'ok';
      }
      return enqueue(state, context, command);
    case 'enqueue_untracked':
      store(state, context, command.message);
      return 'ok';
    case 'register_enqueuer':
      return register(state, context, command.pid);
    case 'settle':
      settle(state, context, command);
      return 'ok';
    case 'return':
      giveBack(state, context, command);
      return 'ok';
    case 'requeue':
      requeue(state, context, command.consumer, command.id);
      return 'ok';
    case 'checkout':
      if (command.isNew === true && isOld(state)) {
        state.isBroken = true;
        return 'ok';
      }
      subscribe(state, context, command);
      checkout(state, context);
      return 'ok';
    case 'credit':
      grantCredit(state, context, command);
      checkout(state, context);
      return 'ok';
    case 'cancel':
      cancelConsumer(state, context, command.consumer);
      checkout(state, context);
      releaseCursors(state, context);
      return 'ok';
    case 'dequeue':
      return dequeue(state, context, command.consumer, command.settled);
    case 'purge':
      return purge(state, context);
    case 'down':
      if (command.reason === 'noconnection') loseSight(state, context, command.pid);
      else processDown(state, context, command.pid);
      checkout(state, context);
      return 'ok';
    case 'nodeup':
      nodeReturned(state, context, command.node);
      checkout(state, context);
      return 'ok';
    case 'nodedown':
      return 'ok';
    case 'expire':
      retryDueMessages(state, context);
      passDeadlines(state, context);
      checkout(state, context);
      return 'ok';
    case 'purge_nodes':
      for (const pid of state.pids()) {
        if (command.nodes.includes(pid.node)) processDown(state, context, pid);
      }
      context.records.markRule(QQ_54);
      releaseCursors(state, context);
      return 'ok';
    case 'update_config':
      context.records.settingsCause = command.because ?? NO_RECORD;
      reconfigure(state, context, command.config);
      return 'ok';
    case 'take_backlog':
      takeBacklog(state, context, command);
      return 'ok';
    case 'put_backlog':
      putBacklog(state, context, command);
      return 'ok';
    case 'dead_letter_checkout':
      attachWorker(state, context, command.pid, command.prefetch);
      return 'ok';
    case 'dead_letter_settle':
      settleDeadLetters(state, context, command.ids);
      return 'ok';
  }
}

/** True if the members run a state machine that does not know the commands of 4.0. */
function isOld({ version }: FifoState): boolean {
  return version.number < 4;
}

// --- publishing -----------------------------------------------------------------------------------------------

/**
 * Stores the next message of a channel. A repeated number is only answered. A message after a gap is not stored, and
 * the channel's client sends it again (QQ-11).
 */
function enqueue(
  state: FifoState,
  context: ApplyContext,
  { pid, enqueueNumber, message }: CommandOf<'enqueue'>,
): FifoReply {
  const enqueuer = state.enqueuers.get(pid) ?? addEnqueuer(state, context, pid, true);
  if (enqueueNumber !== enqueuer.nextEnqueueNumber) {
    context.records.markRule(QQ_11);
    if (enqueuer.wasForgotten && enqueueNumber > enqueuer.nextEnqueueNumber)
      context.records.overtaken(pid, message);
    return enqueueNumber < enqueuer.nextEnqueueNumber ? 'ok' : 'not_enqueued';
  }
  enqueuer.nextEnqueueNumber += 1;
  store(state, context, message);
  return 'ok';
}

function addEnqueuer(
  state: FifoState,
  { effects }: ApplyContext,
  pid: ChannelPid,
  wasForgotten: boolean,
): Enqueuer {
  const enqueuer = { pid, nextEnqueueNumber: 1, isSuspected: false, isBlocked: false, wasForgotten };
  state.enqueuers.set(pid, enqueuer);
  effects.monitor(pid);
  return enqueuer;
}

function store(state: FifoState, context: ApplyContext, message: BasicMessage): void {
  const expiresAtUs = startTtl(state, context, message);
  if (expiresAtUs !== 0) state.mayExpire = true;
  if (message.properties.priority !== undefined) notePriorities(state, context);
  const deliveryCount = state.version.failuresTravel ? message.failures : 0;
  if (deliveryCount > 0) context.records.markRule(V40_5);
  const propertyBytes = state.version.limitsPropertyBytes
    ? (message.properties.content?.measureProperties(message) ?? 0)
    : 0;
  if (propertyBytes > 0 && state.config.maxLengthBytes !== null) context.records.markRule(QQ_36);
  const bytes = message.bodyBytes + propertyBytes;
  state.ready.push({ index: context.index, message, bytes, acquiredCount: 0, deliveryCount, expiresAtUs });
  state.total += 1;
  state.readyBytes += bytes;
  context.records.stored(message);
  checkout(state, context);
  state.noteEnqueue(context.index);
}

/** Notes once that the queue has messages with priorities, because these explain the order of deliveries. */
function notePriorities(state: FifoState, { records }: ApplyContext): void {
  const { priorities } = state.version.rules;
  if (state.isPrioritised || priorities === undefined) return;
  state.isPrioritised = true;
  records.markRule(priorities);
  records.prioritised();
}

/** Returns the expiry time, or 0 for never. A message lives for at least one millisecond. */
function startTtl({ config }: FifoState, { timeUs, records }: ApplyContext, message: BasicMessage): number {
  const ttlUs = computeTtlUs(config.messageTtlUs, message);
  if (ttlUs === Infinity) return 0;
  if (config.deadLetter !== null) records.ttlBegan(message, ttlUs);
  return timeUs + Math.max(ttlUs, US_PER_MS);
}

function register(state: FifoState, context: ApplyContext, pid: ChannelPid): FifoReply {
  if (state.enqueuers.has(pid)) context.effects.monitor(pid);
  else addEnqueuer(state, context, pid, false);
  return isOverLimit(state) && state.config.overflow === 'reject-publish' ? 'reject_publish' : 'ok';
}

// --- settled and returned messages ----------------------------------------------------------------------------

/**
 * Settles messages that a consumer has acknowledged, or has discarded as failed or unharmed. Messages that the consumer
 * no longer holds are ignored (QQ-21).
 */
function settle(
  state: FifoState,
  context: ApplyContext,
  { consumer: id, ids, discards }: Omit<CommandOf<'settle'>, 'kind'>,
): void {
  const consumer = state.consumer(id);
  if (consumer === undefined) return;
  context.records.markRule(QQ_18);
  let count = 0;
  for (const messageId of ids) {
    const queued = consumer.checkedOut.get(messageId);
    if (queued === undefined) {
      context.records.markRule(QQ_21);
      settleLate(consumer, messageId, context);
      continue;
    }
    release(consumer, messageId);
    count += 1;
    if (discards !== undefined) {
      const deliveryCount = queued.deliveryCount + (discards === 'failed' ? 1 : 0);
      die(state, context, { ...queued, deliveryCount }, 'rejected', BRK_31);
    } else {
      context.records.finished(queued.message);
      forget(state, queued);
    }
  }
  restoreCredit(consumer, count);
  updateOrRemove(state, context, consumer);
  noteAnswer(state, context);
  checkout(state, context);
  releaseCursors(state, context);
}

/** Returns messages to the front of the queue (QQ-23, Q4-26). */
function giveBack(
  state: FifoState,
  context: ApplyContext,
  { consumer: id, ids, isFailure }: CommandOf<'return'>,
): void {
  const consumer = state.consumer(id);
  if (consumer === undefined) return;
  const { returned } = state.version.rules;
  let count = 0;
  for (const messageId of ids.toSorted((a, b) => a - b)) {
    const queued = consumer.checkedOut.get(messageId);
    if (queued === undefined) {
      settleLate(consumer, messageId, context);
      continue;
    }
    count += 1;
    const delayUs = returnOne(state, context, consumer, messageId, queued, returned, isFailure);
    if (delayUs > 0) context.records.retryDelayed(queued.message, delayUs);
  }
  restoreCredit(consumer, count);
  // Only a message that really comes back puts its consumer in line again (Q4-31).
  if (count > 0) updateOrRemove(state, context, consumer);
  if (state.version.returnsHandOver) noteAnswer(state, context);
  else noteStall(context, consumer);
  checkout(state, context);
  releaseCursors(state, context);
}

/**
 * Reports a consumer that returned its last message while one of higher priority waits. Only an acknowledgement would
 * let the waiting consumer take over, and until then both get nothing.
 */
function noteStall({ records }: ApplyContext, { id, status, checkedOut }: FifoConsumer): void {
  if (status === 'fading' && checkedOut.size === 0) records.leftOut(id.pid, QQ_23);
}

/** Puts a returned message at the back of the queue, as a new entry of the log (QQ-23). */
function requeue(state: FifoState, context: ApplyContext, id: ConsumerId, messageId: number): void {
  const consumer = state.consumers.get(id.key);
  const queued = consumer?.checkedOut.get(messageId);
  if (consumer === undefined || queued === undefined) return;
  context.records.markRule(QQ_23);
  release(consumer, messageId);
  restoreCredit(consumer, 1);
  state.takenIndexes.delete(queued.index);
  const { message } = queued;
  const acquiredCount = queued.acquiredCount + 1;
  const deliveryCount = queued.deliveryCount + 1;
  state.ready.push({ ...queued, index: context.index, acquiredCount, deliveryCount });
  state.readyBytes += queued.bytes;
  context.records.requeued(message, QQ_23, id.pid);
  updateOrRemove(state, context, consumer);
  noteStall(context, consumer);
  checkout(state, context);
  state.noteEnqueue(context.index);
  releaseCursors(state, context);
}

// --- consumers ------------------------------------------------------------------------------------------------

/** Answers a `basic.get` with a consumer that takes a single message. */
function dequeue(state: FifoState, context: ApplyContext, id: ConsumerId, settled: boolean): FifoReply {
  if (state.config.singleActive) return 'single_active';
  renewExpiry(state, context);
  expire(state, context);
  if (state.messagesReady === 0 || state.consumers.has(id.key)) {
    enforceLimits(state, context);
    releaseCursors(state, context);
    return 'empty';
  }
  const consumer = new FifoConsumer(id, 1, settled, 0, true);
  consumer.timeoutUs = settled ? null : state.config.consumerTimeoutUs;
  state.consumers.add(consumer);
  const item = assign(state, context, consumer);
  if (settled) settle(state, context, { consumer: id, ids: [item.id] });
  else {
    context.effects.monitor(id.pid);
    enforceLimits(state, context);
  }
  return { item, ready: state.messagesReady };
}

function purge(state: FifoState, context: ApplyContext): FifoReply {
  const purged = purgeKept(state, context) + state.messagesReady;
  for (let queued = state.takeNext(); queued !== undefined; queued = state.takeNext()) {
    context.records.purgedOne(queued.message, BRK_52);
    forget(state, queued);
  }
  state.readyBytes = 0;
  state.renewReady();
  if (state.isPrioritised && state.version.priorities === 'two_bands') context.records.markRule(QQ_38);
  enforceLimits(state, context);
  releaseCursors(state, context);
  return { purged };
}

/** Purges delayed messages. In some versions kept dead letters too (Q4-38). */
function purgeKept(state: FifoState, context: ApplyContext): number {
  const { records } = context;
  const delayed = state.delayed.takeDue(Infinity);
  for (const queued of delayed) {
    records.purgedOne(queued.message, state.version.rules.purge);
    forget(state, queued);
  }
  if (!state.version.purgesDeadLetters) return delayed.length;
  records.markRule(state.version.rules.purge);
  const kept = state.deadLetters.takeAll();
  for (const { queued } of kept) {
    records.purgedOne(queued.message, state.version.rules.purge);
    state.takenIndexes.delete(queued.index);
  }
  return delayed.length + kept.length;
}

// --- dead letters that the queue keeps (QQ-25) ----------------------------------------------------------------

/** Registers a worker that asks for dead letters. Ignored if the queue does not keep dead letters. */
function attachWorker(
  state: FifoState,
  context: ApplyContext,
  pid: DeadLetterWorkerPid,
  prefetch: number,
): void {
  const { workerPid: former } = state.deadLetters;
  if (former !== null && former !== pid && state.version.endsReplacedWorker) {
    context.records.markRule(QQ_51);
    context.effects.notifyDeadLetterWorker(former, 'end');
  }
  if (state.config.keepsDeadLetters) state.deadLetters.attach(pid, prefetch);
  checkout(state, context);
  releaseCursors(state, context);
}

/** Removes dead letters that the worker has delivered to their targets. */
function settleDeadLetters(state: FifoState, context: ApplyContext, ids: readonly number[]): void {
  if (state.config.keepsDeadLetters) {
    for (const { queued } of state.deadLetters.settle(ids)) {
      context.records.passedOn(queued.message, QQ_25);
      state.takenIndexes.delete(queued.index);
    }
  }
  checkout(state, context);
  releaseCursors(state, context);
}

/**
 * Applies new settings. If the queue no longer keeps dead letters, it drops the kept ones and ends the worker. If it
 * begins to keep them, it starts a worker. If it goes on keeping them, it tells the worker to look up their targets
 * again.
 */
function reconfigure(state: FifoState, context: ApplyContext, config: FifoConfig): void {
  const before = state.config;
  const { workerPid } = state.deadLetters;
  if (before.keepsDeadLetters && config.keepsDeadLetters) {
    if (workerPid !== null) context.effects.notifyDeadLetterWorker(workerPid, 'topology');
  } else if (before.keepsDeadLetters) {
    context.records.markRule(QQ_25);
    if (workerPid !== null) context.effects.notifyDeadLetterWorker(workerPid, 'end');
    for (const { queued } of state.deadLetters.all()) {
      context.records.purgedOne(queued.message, QQ_25);
      state.takenIndexes.delete(queued.index);
    }
    state.deadLetters = new DeadLetters();
  }
  state.config = config;
  if (state.version.settingsRenewExpiry) renewExpiry(state, context);
  if (state.version.unblocksWithoutLimits && hasLengthLimit(before) && !hasLengthLimit(config))
    unblockPublishers(state, context);
  if (!before.keepsDeadLetters && config.keepsDeadLetters) context.effects.startDeadLetterWorker();
  checkout(state, context);
  releaseCursors(state, context);
}

function hasLengthLimit({ maxLength, maxLengthBytes }: FifoConfig): boolean {
  return maxLength !== null || maxLengthBytes !== null;
}

// --- lost and returned processes and nodes --------------------------------------------------------------------

/** Removes a process that has ended. Messages that its consumers held are returned. */
function processDown(state: FifoState, context: ApplyContext, pid: Pid): void {
  state.enqueuers.delete(pid);
  for (const consumer of state.waiting.listOnChannel(pid)) {
    returnAll(state, context, consumer, BRK_36);
    state.waiting.delete(consumer);
  }
  const ended = state.consumers.listOnChannel(pid);
  if (ended.length > 0) renewExpiry(state, context);
  if (ended.length > 1) context.records.markRule(QQ_33);
  for (const consumer of ended.toSorted((a, b) => compareKeys(state, a, b))) {
    const isLeftInLine = standsDownOnReturn(state, consumer);
    restoreCredit(consumer, consumer.checkedOut.size);
    returnAll(state, context, consumer, BRK_36);
    state.consumers.delete(consumer.key);
    if (!isLeftInLine) continue;
    context.records.markRule(QQ_39);
    consumer.status = 'up';
    state.waiting.push(consumer);
  }
  activateNext(state, context);
}

/**
 * Erlang's order of the keys of two consumers: log indexes, which a `basic.get` never has, come before tags (QQ-33).
 */
function compareKeys({ version }: FifoState, a: FifoConsumer, b: FifoConsumer): number {
  const findIndex = ({ subscribedAt }: FifoConsumer): number =>
    version.keysConsumersByIndex && subscribedAt > 0 ? subscribedAt : Number.MAX_SAFE_INTEGER;
  return findIndex(a) - findIndex(b) || (a.id.tag < b.id.tag ? -1 : 1);
}
