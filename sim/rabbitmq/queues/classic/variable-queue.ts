/**
 * The messages of one replica of a classic queue, in memory and on its node's disk (`rabbit_variable_queue`). Messages
 * are numbered, and ready messages leave in the order of their numbers. So a requeued message is back at its old place
 * (BRK-32). The time of an operation does not depend on the number of messages, except that requeued messages are
 * sorted.
 *
 * Paging to disk and lazy mode only change memory (BRK-51), which `ClassicSpace` counts.
 */
import type { BasicMessage } from '../../broker/amqp/basic-message.ts';
import type { Vm } from '../../../world/erlang/vm.ts';
import { NumberBatch } from '../../../kernel/number-batch.ts';
import { invariant } from '../../../kernel/invariant.ts';
import { rulesByName } from '../../../catalog/rules/registry.ts';
import type { ChannelPid } from '../../broker/queue-type.ts';
import type {
  BackingQueue,
  Fetched,
  HeldMessage,
  MessageProperties,
  SyncNeed,
  TerminateReason,
} from './backing-queue.ts';
import type { ClassicSpace } from './classic-space.ts';
import { MessageLog } from './message-log.ts';
import { QueueIndex } from './queue-index.ts';
import { EMBEDDED_MAX_BYTES, type StorageTraits } from './storage.ts';
import { StoreSpace } from './store-space.ts';

const { BRK_19, BRK_32, BRK_71, BRK_75, MIR_31 } = rulesByName;

const NOTHING: readonly Fetched[] = [];

const READY = 1;
/** Delivered and not acknowledged yet. */
const OUT = 2;
const PERSISTENT = 4;
/** The index on disk has the message. */
const FLUSHED = 8;
/** The publisher waits for the flush of the message. */
const CONFIRM = 16;
/** The message was delivered before. Only read if the storage flags each message. */
const SEEN = 32;
/** The message is out, and counts as being in memory. */
const RESIDENT = 64;
/** The message had to wait behind another one, so the index has it even if it is transient (BRK-75). */
const PAGED_OUT = 128;

function nobody(): void {}

interface Flush {
  readonly publishes: readonly number[];
  readonly acks: readonly number[];
}

export class VariableQueue implements BackingQueue {
  private readonly index: QueueIndex | undefined;
  private readonly log = new MessageLog();
  private nextSequence = 0;
  /** The first number that was never delivered, as far as the queue knows (BRK-24). */
  private watermark = 0;
  /** Messages before this number have been handed out. They are ready only if they were requeued. */
  private fresh = 0;
  /** Numbers of requeued messages, the smallest last. Sorted when the next message goes out. */
  private readonly requeued: number[] = [];
  private isSorted = true;
  length = 0;
  private out = 0;
  readyBytes = 0;
  /** Expiry times by message number. A map, because most queues have no messages that expire. */
  private readonly expiries = new Map<number, number>();
  /** Numbers published and acknowledged since the last flush: the index's journal. */
  private readonly publishes = new NumberBatch();
  private readonly acks = new NumberBatch();
  private confirmsWaiting = 0;
  private readonly confirmed = new NumberBatch();
  private flushing: Flush | undefined;
  /** True after a purge that had no deliveries or confirms to keep, and so replaced the whole index. */
  private wasReset = false;
  /** Transient messages from before a restart that the queue has yet to meet in its index. */
  private leftovers: ReadonlySet<number> | undefined;
  private flushed: () => void = nobody;
  private readonly diskIsDone = (): void => {
    // A VM that has died takes the write with it. After an orderly end, the write is already complete.
    if (!this.vm.isAlive || this.flushing === undefined) return;
    this.completeFlush();
    this.flushed();
  };

  /** Makes an empty queue. `index` is on disk; a queue without an index is only in memory. */
  constructor(
    private readonly vm: Vm,
    private readonly queue: string,
    public storage: StorageTraits,
    index?: QueueIndex,
    private readonly space?: ClassicSpace,
  ) {
    this.index = index;
    if (index === undefined) return;
    index.space?.erase();
    index.space = space;
  }

  /** Opens a durable queue with the messages on disk. */
  static recover(vm: Vm, queue: string, storage: StorageTraits, band = 0): VariableQueue {
    vm.markRule(storage.recovering);
    const index = QueueIndex.open(vm.disk, queue, band);
    const recovered = new VariableQueue(vm, queue, storage, index, StoreSpace.open(vm, queue, true));
    const terms = index.takeTerms();
    for (const sequence of index.entries.sequences()) {
      const stored = index.entries.message(sequence)!;
      // After a crash, each message counts as having failed once.
      const failures = terms.failures === undefined ? 1 : (terms.failures.get(sequence) ?? 0);
      const message = storage.flagsEachMessage ? stored.copyWithFailures(failures) : stored;
      recovered.log.append(sequence, message, READY | PERSISTENT | FLUSHED | (failures > 0 ? SEEN : 0));
      recovered.space?.recover(message);
      recovered.length += 1;
      recovered.readyBytes += message.bodyBytes;
    }
    recovered.nextSequence = terms.nextSequence;
    recovered.watermark = terms.watermark;
    // Without a persistent message, the queue never reads its old index.
    if (recovered.length > 0) recovered.leftovers = terms.pagedOut;
    if (storage.readsWholeSegments) {
      // It reads a segment backwards, so the watermark passes one entry at most.
      recovered.passLeftovers(terms.watermark + 1);
      recovered.leftovers = undefined;
    }
    for (const [sequence, expiresAtUs] of index.expiries) recovered.expiries.set(sequence, expiresAtUs);
    return recovered;
  }

  get depth(): number {
    return this.length + this.out;
  }

  get mayExpire(): boolean {
    return this.expiries.size > 0;
  }

  get headExpiresAtUs(): number {
    if (this.length === 0 || this.expiries.size === 0) return 0;
    return this.expiries.get(this.head()) ?? 0;
  }

  publish(
    message: BasicMessage,
    properties: MessageProperties,
    delivered: boolean,
    _channel: ChannelPid,
  ): void {
    // A dead letter brings its failed deliveries along (BRK-68).
    const flags = READY | (message.failures > 0 ? SEEN : 0) | (this.length > 0 ? PAGED_OUT : 0);
    const sequence = this.store(message, flags, properties);
    this.length += 1;
    this.readyBytes += message.bodyBytes;
    if (delivered) this.passWatermark(sequence);
  }

  publishDelivered(message: BasicMessage, properties: MessageProperties, _channel: ChannelPid): number {
    // A mirror that is synchronised can get unacknowledged messages between ready ones.
    const skipsNone = this.length === 0;
    const sequence = this.store(message, this.outFlags(message, false), properties);
    if (skipsNone) this.fresh = this.nextSequence;
    this.out += 1;
    this.passWatermark(sequence);
    return sequence;
  }

  fetch(ackRequired: boolean): Fetched | undefined {
    if (this.length === 0) return undefined;
    const sequence = this.head();
    if (this.requeued.length > 0) this.requeued.pop();
    else this.fresh = sequence + 1;
    this.length -= 1;
    const message = this.log.message(sequence)!;
    this.readyBytes -= message.bodyBytes;
    const flags = this.log.flags(sequence);
    if (this.leftovers !== undefined && (flags & FLUSHED) !== 0) this.passLeftovers(sequence);
    const redelivered = this.storage.flagsEachMessage ? (flags & SEEN) !== 0 : sequence < this.watermark;
    this.passWatermark(sequence);
    if (!ackRequired) {
      this.space?.remove(message, 1);
      this.remove(sequence, message, flags);
      return { message, redelivered, ackTag: -1 };
    }
    this.log.setFlags(sequence, (flags & ~READY) | this.outFlags(message, true));
    this.out += 1;
    return { message, redelivered, ackTag: sequence };
  }

  private outFlags(message: BasicMessage, hasWaited: boolean): number {
    return this.space?.deliver(message, hasWaited) === true ? OUT | RESIDENT : OUT;
  }

  /** Number of the next message to go out; one must be ready. Requeued messages come first. */
  private head(): number {
    if (this.requeued.length === 0) return this.log.find(this.fresh, READY);
    if (!this.isSorted) this.requeued.sort((a, b) => b - a);
    this.isSorted = true;
    return this.requeued.at(-1)!;
  }

  takeExpired(nowUs: number, ackRequired: boolean): readonly Fetched[] {
    const taken: Fetched[] = [];
    for (let at = this.headExpiresAtUs; at !== 0 && at <= nowUs; at = this.headExpiresAtUs) {
      taken.push(this.fetch(ackRequired)!);
    }
    return taken.length === 0 ? NOTHING : taken;
  }

  ack(ackTags: readonly number[]): readonly number[] {
    const serials = new NumberBatch();
    for (const sequence of ackTags) {
      const flags = this.log.flags(sequence);
      if ((flags & OUT) === 0) continue;
      const message = this.log.message(sequence)!;
      this.out -= 1;
      this.space?.settle(message, (flags & RESIDENT) !== 0);
      this.space?.remove(message, 1);
      this.remove(sequence, message, flags);
      serials.add(message.serial);
    }
    return serials.take();
  }

  requeue(ackTags: readonly number[]): readonly number[] {
    const serials: number[] = [];
    for (const sequence of ackTags) {
      const flags = this.log.flags(sequence);
      if ((flags & OUT) === 0) continue;
      this.out -= 1;
      this.length += 1;
      this.log.setFlags(sequence, (flags & ~(OUT | RESIDENT)) | READY | SEEN);
      this.space?.settle(this.log.message(sequence)!, (flags & RESIDENT) !== 0);
      // A message that had overtaken others goes back behind them.
      if (sequence < this.fresh) this.requeued.push(sequence);
      const { serial, bodyBytes } = this.log.message(sequence)!;
      this.readyBytes += bodyBytes;
      serials.push(serial);
    }
    if (serials.length > 0) {
      this.vm.markRule(BRK_32);
      this.isSorted = false;
    }
    return serials;
  }

  countFailure(ackTag: number): void {
    const message = this.outstanding(ackTag);
    if (message !== undefined) this.log.replace(ackTag, message.copyWithFailures(message.failures + 1));
  }

  purge(): number {
    const purged = this.length;
    if (this.out === 0 && this.confirmsWaiting === 0) this.wasReset = true;
    if (purged > 0) {
      for (const sequence of this.log.sequences()) {
        const flags = this.log.flags(sequence);
        if ((flags & READY) === 0) continue;
        this.passWatermark(sequence);
        const message = this.log.message(sequence)!;
        if (this.space?.isInBulk === false) this.space.remove(message, 1);
        this.remove(sequence, message, flags);
      }
    }
    this.requeued.length = 0;
    this.fresh = this.nextSequence;
    this.length = 0;
    this.readyBytes = 0;
    return purged;
  }

  drainConfirmed(): readonly number[] {
    return this.confirmed.take();
  }

  get syncNeed(): SyncNeed {
    const entries = this.publishes.length + this.acks.length;
    if (entries > this.storage.entriesMax) return 'full';
    if (this.confirmsWaiting > 0) return 'confirms';
    return entries > 0 && this.storage.writesWhenIdle ? 'idle' : 'none';
  }

  sync(done: () => void): void {
    invariant(this.flushing === undefined, 'one flush of a queue index at a time');
    this.beginFlush();
    this.flushed = done;
    if (this.storage.waitsForDisk) this.vm.disk.sync(this.diskIsDone);
    else this.diskIsDone();
  }

  *all(): IterableIterator<HeldMessage> {
    for (const sequence of this.log.sequences()) {
      const message = this.log.message(sequence)!;
      const pending = (this.log.flags(sequence) & OUT) !== 0;
      yield { message, ackTag: sequence, pending, expiresAtUs: this.expiries.get(sequence) ?? 0 };
    }
  }

  outstanding(ackTag: number): BasicMessage | undefined {
    return (this.log.flags(ackTag) & OUT) === 0 ? undefined : this.log.message(ackTag);
  }

  *unsaved(): IterableIterator<BasicMessage> {
    const isReplaced = this.index !== undefined && !QueueIndex.isOn(this.vm.disk, this.queue, this.index);
    for (const sequence of this.log.sequences()) {
      if (isReplaced || (this.log.flags(sequence) & FLUSHED) === 0) yield this.log.message(sequence)!;
    }
  }

  losePower(): boolean {
    const undone = this.index?.losePower(this.vm.simulation.nowUs) ?? [];
    // An acknowledged message leaves the index only with the next flush.
    const lost = undone.filter((sequence) => this.log.message(sequence) !== undefined);
    for (const sequence of lost) this.log.setFlags(sequence, this.log.flags(sequence) & ~FLUSHED);
    return lost.length > 0;
  }

  convert(storage: StorageTraits): void {
    this.storage = storage;
  }

  terminate(reason: TerminateReason): void {
    this.space?.stop();
    if (reason === 'delete') {
      this.flushing = undefined;
      return QueueIndex.remove(this.vm.disk, this.queue);
    }
    this.completeFlush();
    if (reason === 'crash') return;
    this.beginFlush();
    this.completeFlush();
    if (this.wasReset && this.storage.purgeLosesTerms === true) return this.vm.markRule(BRK_71);
    const { nextSequence, watermark } = this;
    this.index?.close({
      nextSequence,
      watermark,
      ...(this.storage.flagsEachMessage
        ? { failures: this.listFailures() }
        : { pagedOut: this.listPagedOut() }),
    });
  }

  private store(message: BasicMessage, state: number, properties: MessageProperties): number {
    const sequence = this.nextSequence;
    this.nextSequence += 1;
    let flags = state;
    if (this.index !== undefined && message.properties.persistent) {
      this.vm.markRule(BRK_19);
      flags |= PERSISTENT;
      this.publishes.add(sequence);
      if (properties.needsConfirming) {
        flags |= CONFIRM;
        this.confirmsWaiting += 1;
      }
    } else if (properties.needsConfirming) this.confirmed.add(message.serial);
    this.log.append(sequence, message, flags);
    if (properties.isCounted !== true) this.space?.add(message, 1);
    if (properties.expiresAtUs !== 0) this.expiries.set(sequence, properties.expiresAtUs);
    return sequence;
  }

  private listFailures(): ReadonlyMap<number, number> {
    const counts = new Map<number, number>();
    for (const { ackTag, message } of this.all())
      if (message.failures > 0) counts.set(ackTag, message.failures);
    return counts;
  }

  private listPagedOut(): ReadonlySet<number> {
    if (!this.storage.pagesOutBacklog) return new Set();
    const isPagedOut = (sequence: number): boolean =>
      (this.log.flags(sequence) & (READY | PAGED_OUT | PERSISTENT)) === (READY | PAGED_OUT);
    return new Set([...this.log.sequences()].filter(isPagedOut));
  }

  /** Drops the transient messages of the old index up to `end`. The watermark passes those at which it stands. */
  private passLeftovers(end: number): void {
    while (this.watermark < end && this.leftovers?.has(this.watermark) === true) {
      this.vm.markRule(BRK_75);
      this.watermark += 1;
    }
  }

  /** Moves the watermark if this is the number at which it stands (BRK-24). */
  private passWatermark(sequence: number): void {
    if (sequence !== this.watermark) return;
    this.vm.markRule(this.storage.flagging);
    this.watermark = sequence + 1;
  }

  /** Removes a message for good. One that never reached the disk leaves no trace there, and counts as safe (MIR-31). */
  private remove(sequence: number, message: BasicMessage, flags: number): void {
    if ((flags & FLUSHED) !== 0) this.acks.add(sequence);
    else if ((flags & CONFIRM) !== 0) {
      this.vm.markRule(MIR_31);
      this.confirmsWaiting -= 1;
      this.confirmed.add(message.serial);
    }
    this.log.remove(sequence);
    if (this.expiries.size > 0) this.expiries.delete(sequence);
  }

  private beginFlush(): void {
    this.flushing = { publishes: this.publishes.take(), acks: this.acks.take() };
  }

  private completeFlush(): void {
    const flush = this.flushing;
    this.flushing = undefined;
    if (flush === undefined || this.index === undefined) return;
    const { waitsForDisk, cachesLargeBodies = false } = this.storage;
    const { nowUs } = this.vm.simulation;
    for (const sequence of flush.publishes) {
      const message = this.log.message(sequence);
      if (message === undefined) continue;
      const flags = this.log.flags(sequence);
      this.index.append(nowUs, sequence, message, this.expiries.get(sequence) ?? 0);
      if (!waitsForDisk || (cachesLargeBodies && message.bodyBytes >= EMBEDDED_MAX_BYTES))
        this.index.cache.added(nowUs, sequence, message);
      this.log.setFlags(sequence, (flags | FLUSHED) & ~CONFIRM);
      if ((flags & CONFIRM) !== 0) {
        this.confirmsWaiting -= 1;
        this.confirmed.add(message.serial);
      }
    }
    for (const sequence of flush.acks) {
      const message = waitsForDisk ? undefined : this.index.entries.message(sequence);
      if (message !== undefined)
        this.index.cache.removed(nowUs, sequence, message, this.index.expiries.get(sequence));
      this.index.remove(sequence);
    }
  }
}
