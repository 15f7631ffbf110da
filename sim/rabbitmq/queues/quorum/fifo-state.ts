/**
 * The replicated state of a quorum queue (`rabbit_fifo`): its messages, its publishers, and its consumers with the
 * messages that they hold. All members apply the same commands in the same order, so their states are equal.
 * `fifo-apply` and `fifo-checkout` apply the commands. Members share message objects, so the state contains the
 * messages and not only their indexes.
 */
import type { BasicMessage } from '../../broker/amqp/basic-message.ts';
import type { Pid } from '../../../world/erlang/message.ts';
import { RingQueue } from '../../../kernel/ring-queue.ts';
import { IntMap } from '../../../kernel/int-map.ts';
import type { ChannelPid } from '../../broker/queue-type.ts';
import { Backlog } from '../shared/backlog.ts';
import type { ConsumerId, DeliveryItem } from './commands.ts';
import { DeadLetters } from './dead-letters.ts';
import type { FifoConfig } from './fifo-config.ts';
import type { FifoVersion } from './quorum-parts.ts';
import {
  DelayedMessages,
  pickEarlier,
  PriorityBands,
  ServiceQueue,
  TwoBands,
  type QueuedMessage,
} from './waiting-messages.ts';
import { StandbyLine } from './standby-line.ts';
import { ConsumerTable } from './consumer-table.ts';

export interface Enqueuer {
  readonly pid: ChannelPid;
  nextEnqueueNumber: number;
  isSuspected: boolean;
  /** True if the publisher was notified that its publishes are rejected (QQ-15). */
  isBlocked: boolean;
  /** True if the queue learnt of the publisher from a publish, after it had forgotten it (QQ-31). */
  readonly wasForgotten: boolean;
}

/**
 * Status of a consumer. `suspected`: its node is unreachable. Only in 4.3: `stuck`: its node became unreachable a
 * second time (Q4-33). `timed_out`: it has not settled messages that it lost (Q4-31). `fading`: another consumer
 * replaces it as soon as it holds no messages (Q4-34).
 */
type ConsumerStatus = 'up' | 'suspected' | 'cancelled' | 'stuck' | 'timed_out' | 'fading';

export class FifoConsumer {
  readonly key: string;
  status: ConsumerStatus = 'up';
  /** The status before the consumer was suspected or timed out. The consumer returns to it. */
  before: 'up' | 'fading' | 'cancelled' | 'stuck' = 'up';
  nextMessageId = 0;
  readonly checkedOut = new IntMap<QueuedMessage>();
  /** Time that the consumer may hold a message (Q4-30); null: no limit. */
  timeoutUs: number | null = null;
  /** Deadline of each message that the consumer holds. */
  readonly deadlines = new IntMap<number>();
  /** Messages that the consumer lost after their deadline and has not settled yet. */
  readonly overdue = new Set<number>();
  /** Time at which the consumer loses its messages because its node is unreachable (Q4-32); 0: never. */
  lostAtUs = 0;
  /** Index of the subscription in the log. The earlier one comes first, even after an interruption (Q4-34). */
  subscribedAt = 0;
  /** True for an AMQP 1.0 receiver, whose settlements return no credit (A1-4). */
  isCredited = false;
  /** Messages for this consumer while a command is applied, to send them together. */
  batch: DeliveryItem[] | undefined;

  constructor(
    readonly id: ConsumerId,
    public credit: number,
    public noAck: boolean,
    public priority: number,
    /** True for a `basic.get` and for a cancelled consumer: the consumer is removed after its last message. */
    public once: boolean,
  ) {
    this.key = id.key;
  }

  copy(): FifoConsumer {
    const copy = new FifoConsumer(this.id, this.credit, this.noAck, this.priority, this.once);
    for (const [id, message] of this.checkedOut) copy.checkedOut.set(id, message);
    for (const [id, dueUs] of this.deadlines) copy.deadlines.set(id, dueUs);
    for (const id of this.overdue) copy.overdue.add(id);
    const { status, before, nextMessageId, timeoutUs, lostAtUs, subscribedAt, isCredited } = this;
    return Object.assign(copy, {
      status,
      before,
      nextMessageId,
      timeoutUs,
      lostAtUs,
      subscribedAt,
      isCredited,
    });
  }
}

/** A copy of the state at one index of the log. It replaces the entries up to there when nothing needs them. */
export interface ReleaseCursor {
  readonly index: number;
  readonly state: FifoState;
}

/** Number of enqueues between two cursors (`RELEASE_CURSOR_EVERY`). */
const CURSOR_INTERVAL = 2048;
const CURSOR_INTERVAL_MAX = 3_200_000;

export class FifoState {
  /** Versions of the members, as the leader wrote them when a member was removed (U-35); null: never written. */
  memberVersions: ReadonlyMap<string, number> | null = null;
  /** True after a command of a newer version that this version cannot read. No member can go on (U-35). */
  isBroken = false;
  ready: RingQueue<QueuedMessage> | TwoBands | PriorityBands;
  /** Ready messages in run-length form. They are older than those of `ready`, and share one index of the log. */
  backlog = new Backlog();
  backlogIndex = 0;
  /** Returned messages. They are delivered first (QQ-23, Q4-26). */
  readonly returns = new RingQueue<QueuedMessage>();
  /** Returned messages that wait for their next delivery (Q4-29). */
  readonly delayed = new DelayedMessages();
  readonly enqueuers = new Map<Pid, Enqueuer>();
  readonly consumers = new ConsumerTable<FifoConsumer>();
  readonly waiting = new StandbyLine<FifoConsumer>();
  service = new ServiceQueue();
  /** Number of messages that are ready, delayed or with consumers. */
  total = 0;
  /** Dead letters that the queue keeps until their targets have confirmed them (QQ-25). */
  deadLetters = new DeadLetters();
  /** Size of all waiting messages, delayed or not. */
  readyBytes = 0;
  /** True after the first message with a priority (Q4-25). */
  isPrioritised = false;
  /** True after the first message with a time to live. */
  mayExpire = false;
  /** No consumer loses messages before this time; 0: no consumer has a deadline. */
  private deadlineUs = 0;
  /** Log indexes of messages that have left `ready` and are not finished, ascending. */
  readonly takenIndexes = new IntMap<true>();
  /** Time at which the queue was last used, for `x-expires`. */
  lastActiveUs = 0;
  /** True if the queue was below its low limit before the present command (see `isBelowLowLimit`). */
  wasBelowLowLimit = false;
  cursors: ReleaseCursor[] = [];
  enqueuesSinceCursor = 0;
  cursorInterval = CURSOR_INTERVAL;

  constructor(
    public config: FifoConfig,
    public version: FifoVersion,
  ) {
    this.ready = createReadyQueue(version);
  }

  /** Switches to another version of the state machine, because all members now run it (U-32). */
  become(version: FifoVersion): void {
    this.version = version;
    this.renewReady();
  }

  /** Puts the ready messages into a new structure, which forgets whose turn it is among the priorities (QQ-38). */
  renewReady(): void {
    const waiting = [...this.ready];
    this.ready = createReadyQueue(this.version);
    for (const queued of waiting) this.ready.push(queued);
  }

  get messagesReady(): number {
    return this.ready.length + this.returns.length + this.backlog.length;
  }

  get messagesOut(): number {
    return this.total - this.messagesReady - this.delayed.length;
  }

  /** Messages that count against the limits: waiting ones, delayed or not, and kept dead letters (QQ-25, Q4-19). */
  get messagesLimited(): number {
    return this.messagesReady + this.delayed.length + this.deadLetters.count;
  }

  /** Number of messages for which the log is still needed. */
  get messagesHeld(): number {
    return this.total + this.deadLetters.count;
  }

  get consumerCount(): number {
    return this.consumers.size + this.waiting.size;
  }

  /** Time at which the next message expires or is due, or a consumer loses messages. 0: never. */
  get dueUs(): number {
    return pickEarlier(this.expiryUs, pickEarlier(this.delayed.dueUs, this.deadlineUs));
  }

  /** Time at which the next message expires. 0: never. */
  private get expiryUs(): number {
    if (!this.mayExpire) return 0;
    const { ready, returns } = this;
    const returned = returns.peek();
    if (this.backlog.length > 0) return returned?.expiresAtUs ?? 0;
    if (ready instanceof PriorityBands) return pickEarlier(returned?.expiresAtUs ?? 0, ready.expiryUs);
    return (returned ?? ready.peek())?.expiresAtUs ?? 0;
  }

  /** Notes a time at which a consumer loses messages, unless it has settled them by then. */
  noteDeadline(dueUs: number): void {
    this.deadlineUs = pickEarlier(this.deadlineUs, dueUs);
  }

  /** True if a deadline may have passed. The stored time is cleared, so the caller notes all later deadlines again. */
  takeDeadline(nowUs: number): boolean {
    if (this.deadlineUs === 0 || this.deadlineUs > nowUs) return false;
    this.deadlineUs = 0;
    return true;
  }

  /** Removes and returns an expired message: the next one (BRK-39), or the first one of any priority (Q4-20). */
  takeExpired(nowUs: number): QueuedMessage | undefined {
    const { ready, returns } = this;
    const returned = returns.peek();
    if (returned !== undefined) {
      if (isExpired(returned, nowUs)) return returns.shift();
      if (!(ready instanceof PriorityBands)) return undefined;
    }
    if (this.backlog.length > 0) return undefined;
    if (!(ready instanceof PriorityBands)) {
      const next = ready.peek();
      return next !== undefined && isExpired(next, nowUs) ? this.takeNext() : undefined;
    }
    const expired = ready.shiftExpired(nowUs);
    if (expired !== undefined) this.takenIndexes.set(expired.index, true);
    return expired;
  }

  /** Removes and returns the next message. Returned messages go first. */
  takeNext(): QueuedMessage | undefined {
    const returned = this.returns.shift();
    if (returned !== undefined) return returned;
    const next = this.backlog.length > 0 ? this.fromBacklog(this.backlog.shift()) : this.ready.shift();
    if (next !== undefined) this.takenIndexes.set(next.index, true);
    return next;
  }

  private fromBacklog(message: BasicMessage): QueuedMessage {
    return {
      index: this.backlogIndex,
      message,
      bytes: message.bodyBytes,
      acquiredCount: 0,
      deliveryCount: 0,
      expiresAtUs: 0,
    };
  }

  /** The smallest log index that is still needed; undefined if there is none. */
  get smallestIndex(): number | undefined {
    const { ready } = this;
    if (this.backlog.length > 0) return this.backlogIndex;
    const waiting = ready instanceof RingQueue ? ready.peek()?.index : ready.smallestIndex;
    const taken = this.takenIndexes.firstNumber();
    if (waiting === undefined || taken === undefined) return waiting ?? taken;
    return Math.min(taken, waiting);
  }

  /**
   * All messages outside `backlog`: ready ones in the order of the queue, delayed ones, those with consumers, kept dead
   * letters.
   */
  *queued(): IterableIterator<QueuedMessage> {
    yield* this.returns;
    yield* this.ready;
    yield* this.delayed;
    for (const consumer of this.everyConsumer()) for (const [, queued] of consumer.checkedOut) yield queued;
    for (const { queued } of this.deadLetters.all()) yield queued;
  }

  /** The messages of `backlog` and `queued`, without their state. */
  *all(): IterableIterator<BasicMessage> {
    yield* this.backlog.messages();
    for (const { message } of this.queued()) yield message;
  }

  *everyConsumer(): IterableIterator<FifoConsumer> {
    yield* this.consumers.values();
    yield* this.waiting;
  }

  /** The consumer with this id, active or waiting. */
  consumer({ key, pid }: ConsumerId): FifoConsumer | undefined {
    return (
      this.consumers.get(key) ?? this.waiting.listOnChannel(pid).find((consumer) => consumer.key === key)
    );
  }

  /** The consumers of a channel, active or waiting. */
  listConsumers(pid: Pid): readonly FifoConsumer[] {
    return [...this.consumers.listOnChannel(pid), ...this.waiting.listOnChannel(pid)];
  }

  /** True if the queue has been unused for longer than `x-expires` allows (BRK-17). */
  isExpired(nowUs: number): boolean {
    const { expiresUs } = this.config;
    if (expiresUs === null || nowUs <= this.lastActiveUs + expiresUs) return false;
    for (const { status } of this.consumers.values()) if (status !== 'suspected') return false;
    return true;
  }

  /** The channels of all publishers and consumers of the queue, each once. */
  pids(): Set<ChannelPid> {
    const pids = new Set(Array.from(this.enqueuers.values(), ({ pid }) => pid));
    for (const { id } of this.everyConsumer()) pids.add(id.pid);
    return pids;
  }

  /** Counts an enqueue. Every `cursorInterval` enqueues, a copy of the state is stored, to release the log later. */
  noteEnqueue(index: number): void {
    this.enqueuesSinceCursor += 1;
    if (this.enqueuesSinceCursor < this.cursorInterval) return;
    this.enqueuesSinceCursor = 0;
    const { messagesHeld } = this;
    if (messagesHeld === 0) return;
    this.cursorInterval = Math.min(Math.max(messagesHeld, CURSOR_INTERVAL), CURSOR_INTERVAL_MAX);
    this.cursors.push({ index, state: this.copy() });
  }

  /** Removes all cursors, because the queue is empty. */
  resetCursors(): void {
    this.cursors = [];
    this.enqueuesSinceCursor = 0;
    this.cursorInterval = CURSOR_INTERVAL;
  }

  /** An independent copy of the state. Fields that belong to the log are not copied. */
  copy(): FifoState {
    const copy = new FifoState(this.config, this.version);
    if (this.ready instanceof TwoBands) copy.ready = this.ready.copyTurn();
    for (const message of this.ready) copy.ready.push(message);
    for (const message of this.returns) copy.returns.push(message);
    copy.backlog = this.backlog.copy();
    copy.backlogIndex = this.backlogIndex;
    copy.delayed.takeOver(this.delayed);
    for (const [pid, enqueuer] of this.enqueuers) copy.enqueuers.set(pid, { ...enqueuer });
    for (const consumer of this.consumers.values()) copy.consumers.add(consumer.copy());
    for (const consumer of this.waiting) copy.waiting.push(consumer.copy());
    copy.service = this.service.copy();
    copy.deadLetters = this.deadLetters.copy();
    copy.deadlineUs = this.deadlineUs;
    const { memberVersions, isBroken, total, readyBytes, isPrioritised, mayExpire } = this;
    const { lastActiveUs, cursorInterval } = this;
    const messages = { total, readyBytes, isPrioritised, mayExpire };
    return Object.assign(copy, messages, { memberVersions, isBroken, lastActiveUs, cursorInterval });
  }
}

function createReadyQueue({ priorities }: FifoVersion): FifoState['ready'] {
  if (priorities === 'none') return new RingQueue();
  return priorities === 'two_bands' ? new TwoBands() : new PriorityBands();
}

function isExpired({ expiresAtUs }: QueuedMessage, nowUs: number): boolean {
  return expiresAtUs !== 0 && expiresAtUs <= nowUs;
}
