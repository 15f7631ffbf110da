/**
 * Consumers of a queue (`rabbit_queue_consumers`): one ring for each consumer priority, in the order of service. For
 * each channel also the messages that it has not acknowledged and those that its writer has not sent. With a single
 * active consumer, the others wait in the same rings (BRK-38).
 */
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import { invariant } from '../../../kernel/invariant.ts';
import { RingQueue } from '../../../kernel/ring-queue.ts';
import type { Pid } from '../../../world/erlang/message.ts';
import type { LimiterPid } from '../../broker/channels/limiter.ts';
import {
  computeCreditLeft,
  type ChannelPid,
  type ConsumeRequest,
  type LinkCredit,
} from '../../broker/queue-type.ts';

/** Number of messages waiting for a channel's writer at which the channel gets no more (BRK-27). */
const UNSENT_MESSAGE_LIMIT = 200;
/** Marks an acknowledged tag in an `UnackedList`. */
const TAKEN = -1;

/** The credit of an AMQP 1.0 receiver (A1-4). */
class ConsumerLink {
  credit = 0;
  deliveries = 0;

  spend(): void {
    invariant(this.credit > 0, 'a queue delivers only within the link credit');
    this.credit -= 1;
    this.deliveries += 1;
  }
}

export class QueueConsumer {
  readonly tag: string;
  readonly noAck: boolean;
  /** Prefetch limit; 0 is unlimited. */
  readonly prefetch: number;
  readonly priority: number;
  /** Messages delivered and not acknowledged. Only counted if there is a prefetch limit. */
  private outstanding = 0;
  readonly link: ConsumerLink | null;

  constructor(
    readonly channel: ConsumingChannel,
    spec: ConsumeRequest,
  ) {
    this.tag = spec.consumerTag;
    this.noAck = spec.noAck;
    // Consumers with automatic acknowledgement have no prefetch limit (BRK-28).
    this.prefetch = spec.noAck ? 0 : spec.prefetch;
    const priority = spec.arguments['x-priority'];
    this.priority = typeof priority === 'number' ? priority : 0;
    this.link = spec.isCredited === true ? new ConsumerLink() : null;
  }

  get isReady(): boolean {
    if (this.link?.credit === 0) return false;
    return !this.channel.isBlocked && (this.prefetch === 0 || this.outstanding < this.prefetch);
  }

  noteDelivery(): void {
    if (this.prefetch === 0) return;
    invariant(this.prefetch > this.outstanding, 'a classic queue delivers only within the prefetch limit');
    this.outstanding += 1;
  }

  noteSettlement(): void {
    if (this.prefetch === 0) return;
    invariant(this.outstanding > 0, 'a delivery of a classic queue is settled or returned only once');
    this.outstanding -= 1;
  }
}

/** A channel with consumers or unacknowledged messages. */
export class ConsumingChannel {
  readonly unacked = new UnackedList();
  consumers = 0;
  /** Consumers that were skipped because they cannot accept more messages now. */
  blocked: QueueConsumer[] = [];
  /** The limiter that is asked before each delivery, if the whole channel is limited (BRK-29). */
  limiter: LimiterPid | null = null;
  /** True after the limiter has refused a message, until it reports room. */
  isSuspended = false;
  /** Deliveries handed to the channel that its writer has not reported as sent. */
  unsent = 0;

  constructor(readonly pid: ChannelPid) {}

  get isBlocked(): boolean {
    return this.isSuspended || this.unsent >= UNSENT_MESSAGE_LIMIT;
  }
}

interface PriorityGroup {
  readonly priority: number;
  readonly ring: RingQueue<QueueConsumer>;
}

export class QueueConsumers {
  private readonly channels = new Map<Pid, ConsumingChannel>();
  /** Groups of consumers, the highest priority first. */
  private groups: PriorityGroup[] = [];
  count = 0;
  /** The consumer that gets all messages of a queue with a single active consumer. */
  private active: QueueConsumer | undefined;

  constructor(
    /** True if a single consumer gets all messages. The other consumers replace it when it leaves. */
    readonly isSingleActive: boolean,
  ) {}

  /** True if a consumer that acknowledges has no prefetch limit, neither its own nor that of its channel. */
  get hasUnlimitedPrefetch(): boolean {
    const blocked = [...this.channels.values()].flatMap((channel) => channel.blocked);
    return [...this.groups.flatMap(({ ring }) => [...ring]), ...blocked].some(
      ({ prefetch, channel }) => prefetch === 0 && channel.limiter === null && channel.unacked.length > 0,
    );
  }

  knows(channel: Pid): boolean {
    return this.channels.has(channel);
  }

  consumesOn(channel: Pid): boolean {
    return (this.channels.get(channel)?.consumers ?? 0) > 0;
  }

  channel(pid: ChannelPid): ConsumingChannel {
    return getOrInsert(this.channels, pid, () => new ConsumingChannel(pid));
  }

  /** False for a channel that only publishes. */
  has(pid: Pid): boolean {
    return this.channels.has(pid);
  }

  add(pid: ChannelPid, spec: ConsumeRequest): void {
    const channel = this.channel(pid);
    channel.consumers += 1;
    this.count += 1;
    const consumer = new QueueConsumer(channel, spec);
    this.enter(consumer);
    if (this.isSingleActive) this.active ??= consumer;
  }

  /** Removes a consumer; its unacknowledged messages stay with its channel. Returns false if there is none. */
  remove(pid: Pid, tag: string): boolean {
    const channel = this.channels.get(pid);
    if (channel === undefined) return false;
    const isIt = (consumer: QueueConsumer): boolean => consumer.channel === channel && consumer.tag === tag;
    const blockedBefore = channel.blocked.length;
    channel.blocked = channel.blocked.filter((consumer) => !isIt(consumer));
    const removed = blockedBefore !== channel.blocked.length || this.leave(isIt) > 0;
    if (!removed) return false;
    channel.consumers -= 1;
    this.count -= 1;
    if (this.active !== undefined && isIt(this.active)) this.replaceActive();
    this.forgetIfIdle(channel);
    return true;
  }

  /** Removes a channel. Returns its unacknowledged ack tags, oldest first, or undefined for an unknown channel. */
  erase(pid: Pid): readonly number[] | undefined {
    const channel = this.channels.get(pid);
    if (channel === undefined) return undefined;
    this.channels.delete(pid);
    this.leave((consumer) => consumer.channel === channel);
    this.count -= channel.consumers;
    if (this.active?.channel === channel) this.replaceActive();
    return channel.unacked.ackTags();
  }

  /**
   * The consumer that gets the next message: among the ready consumers of the highest priority, the one served longest
   * ago (BRK-27). The consumer moves to the back of its ring. Undefined if no consumer is ready. The caller must hand
   * the consumer a message.
   */
  next(): QueueConsumer | undefined {
    if (this.isSingleActive) return this.activeIfReady();
    for (const group of this.groups) {
      for (let consumer = group.ring.shift(); consumer !== undefined; consumer = group.ring.shift()) {
        if (consumer.isReady) {
          group.ring.push(consumer);
          return consumer;
        }
        consumer.channel.blocked.push(consumer);
      }
    }
    return undefined;
  }

  private activeIfReady(): QueueConsumer | undefined {
    const { active } = this;
    if (active === undefined || active.isReady) return active;
    // The blocked consumer waits outside the rings, as others do, so that an acknowledgement finds it.
    this.block(active);
    return undefined;
  }

  /** Stops the channel of a consumer whose limiter has refused. That consumer is the first to go on (BRK-29). */
  suspend(consumer: QueueConsumer): void {
    consumer.channel.isSuspended = true;
    this.block(consumer);
  }

  private block(consumer: QueueConsumer): void {
    if (this.leave((other) => other === consumer) > 0) consumer.channel.blocked.push(consumer);
  }

  /** Replaces the active consumer, which has gone, by the first waiting consumer. */
  private replaceActive(): void {
    this.active = this.groups.find(({ ring }) => ring.length > 0)?.ring.peek();
  }

  /** True if a consumer of at least the priority `least` can take a message now. */
  hasReady(least: number): boolean {
    for (const { priority, ring } of this.groups) {
      if (priority < least) return false;
      for (const consumer of ring) if (consumer.isReady) return true;
    }
    return false;
  }

  recordDelivery(consumer: QueueConsumer, ackTag: number): void {
    consumer.channel.unacked.add(ackTag, consumer);
    consumer.noteDelivery();
  }

  /**
   * Removes acknowledged tags from a channel's account. `unknown`: the queue does not know this channel. `unblocked`: a
   * consumer may get messages again.
   */
  subtract(pid: Pid, ackTags: readonly number[]): 'unknown' | 'unchanged' | 'unblocked' {
    const channel = this.channels.get(pid);
    if (channel === undefined) return 'unknown';
    channel.unacked.subtract(ackTags);
    const unblocked = this.unblock(channel);
    this.forgetIfIdle(channel);
    return unblocked ? 'unblocked' : 'unchanged';
  }

  /**
   * Sets the link credit of a consumer. With `countsDeliveries`, those that the receiver had not seen are subtracted.
   * Returns true if a consumer may get messages again.
   */
  grantCredit(pid: Pid, tag: string, granted: LinkCredit, countsDeliveries: boolean): boolean {
    const channel = this.channels.get(pid);
    if (channel === undefined) return false;
    const consumers = [...channel.blocked, ...this.groups.flatMap(({ ring }) => [...ring])];
    const link = consumers.find((each) => each.channel === channel && each.tag === tag)?.link;
    if (!link) return false;
    link.credit = countsDeliveries ? computeCreditLeft(granted, link.deliveries) : granted.credit;
    return this.unblock(channel);
  }

  /** Counts messages that the channel's writer has sent. Returns true if a consumer may get messages again. */
  notifySent(pid: Pid, count: number): boolean {
    const channel = this.channels.get(pid);
    if (channel === undefined) return false;
    const wasBlocked = channel.isBlocked;
    channel.unsent -= count;
    const unblocked = wasBlocked && this.unblock(channel);
    this.forgetIfIdle(channel);
    return unblocked;
  }

  /** Lets a channel that its limiter had stopped go on. Returns true if a consumer may get messages again. */
  resume(pid: Pid): boolean {
    const channel = this.channels.get(pid);
    if (channel === undefined || !channel.isSuspended) return false;
    channel.isSuspended = false;
    return this.unblock(channel);
  }

  /** Sets the limiter of a channel. Returns the limiter before, or undefined if nothing changes. */
  limit(pid: Pid, limiter: LimiterPid | null): LimiterPid | null | undefined {
    const channel = this.channels.get(pid);
    if (channel === undefined || channel.limiter === limiter) return undefined;
    const before = channel.limiter;
    channel.limiter = limiter;
    return before;
  }

  private unblock(channel: ConsumingChannel): boolean {
    if (channel.blocked.length === 0) return false;
    const ready = channel.blocked.filter((consumer) => consumer.isReady);
    if (ready.length === 0) return false;
    channel.blocked = channel.blocked.filter((consumer) => !consumer.isReady);
    for (const consumer of ready) this.enter(consumer);
    return true;
  }

  private enter(consumer: QueueConsumer): void {
    let at = 0;
    while (at < this.groups.length && this.groups[at]!.priority > consumer.priority) at += 1;
    let group = this.groups[at];
    if (group === undefined || group.priority !== consumer.priority) {
      group = { priority: consumer.priority, ring: new RingQueue<QueueConsumer>() };
      this.groups.splice(at, 0, group);
    }
    group.ring.push(consumer);
  }

  /** Removes consumers from the rings and returns their number. */
  private leave(leaves: (consumer: QueueConsumer) => boolean): number {
    let left = 0;
    for (const { ring } of this.groups) {
      for (let more = ring.length; more > 0; more -= 1) {
        const consumer = ring.shift()!;
        if (leaves(consumer)) left += 1;
        else ring.push(consumer);
      }
    }
    return left;
  }

  private forgetIfIdle(channel: ConsumingChannel): void {
    const { consumers, unacked, unsent } = channel;
    if (consumers === 0 && unacked.length === 0 && unsent === 0) this.channels.delete(channel.pid);
  }
}

/**
 * Messages that a channel has not acknowledged, in the order of delivery, with their consumers. Acknowledgements
 * normally come from the front. The search is RabbitMQ's: one pass, in the order of the given ack tags. Once a tag is
 * missing, the tags after it are not found either, and the prefetch counts of their consumers stay too high (MIR-39).
 */
class UnackedList {
  private tags: number[] = [];
  private consumers: (QueueConsumer | null)[] = [];
  private head = 0;

  get length(): number {
    return this.tags.length - this.head;
  }

  add(ackTag: number, consumer: QueueConsumer | null): void {
    this.tags.push(ackTag);
    this.consumers.push(consumer);
  }

  /** Removes the tags that one pass finds, and lowers the count of each tag's consumer. */
  subtract(ackTags: readonly number[]): void {
    const { tags, consumers } = this;
    let wanted = 0;
    let read = this.head;
    while (wanted < ackTags.length && read < tags.length) {
      if (tags[read] === ackTags[wanted]) {
        const consumer = consumers[read];
        if (consumer !== null && consumer !== undefined) consumer.noteSettlement();
        wanted += 1;
        tags[read] = TAKEN;
      }
      read += 1;
    }
    // Tags that stay in the searched part move up to the part that was not searched.
    let write = read;
    for (let i = read - 1; i >= this.head; i -= 1) {
      if (tags[i] === TAKEN) continue;
      write -= 1;
      tags[write] = tags[i]!;
      consumers[write] = consumers[i]!;
    }
    this.head = write;
    this.shrink();
  }

  /** All ack tags, oldest first. */
  ackTags(): readonly number[] {
    return this.tags.slice(this.head);
  }

  private shrink(): void {
    if (this.head === this.tags.length) {
      this.tags = [];
      this.consumers = [];
      this.head = 0;
    } else if (this.head > 1024 && this.head * 2 > this.tags.length) {
      this.tags = this.tags.slice(this.head);
      this.consumers = this.consumers.slice(this.head);
      this.head = 0;
    }
  }
}
