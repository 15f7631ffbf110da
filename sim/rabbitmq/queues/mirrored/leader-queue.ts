/**
 * The backing queue of a mirrored leader (`rabbit_mirror_queue_master`). It broadcasts every step and takes the step on
 * the queue that it wraps (MIR-10). After a promotion it also remembers the messages that the mirror had received only
 * through the ring, so that it recognises a late direct copy (MIR-37).
 */
import type { BasicMessage } from '../../broker/amqp/basic-message.ts';
import type { Pid } from '../../../world/erlang/message.ts';
import { rulesByName } from '../../../catalog/rules/registry.ts';
import type { ChannelPid } from '../../broker/queue-type.ts';
import type {
  BackingQueue,
  Fetched,
  HeldMessage,
  MessageProperties,
  SyncNeed,
  TerminateReason,
} from '../classic/backing-queue.ts';
import type { QueueProcess } from '../classic/queue-process.ts';
import type { StorageTraits } from '../classic/storage.ts';
import type { CoordinatorPid } from './coordinator.ts';
import type { GmPid } from './gm-messages.ts';
import type { Instruction } from './instructions.ts';
import type { LeaderSync } from './leader-sync.ts';

const { MIR_10, MIR_37, MIR_42 } = rulesByName;

/** Status of a message that a promoted mirror had received only through the ring. */
export type SeenStatus = 'published' | 'confirmed' | 'discarded';

export class LeaderQueue implements BackingQueue {
  readonly gm: GmPid;
  readonly coordinator: CoordinatorPid;
  /** The eager synchronisation that is running; undefined if there is none. */
  eagerSync: LeaderSync | undefined;
  private readonly knownSenders: Set<Pid>;
  private confirmed: number[] = [];

  constructor(
    private readonly process: QueueProcess,
    readonly inner: BackingQueue,
    ring: { gm: GmPid; coordinator: CoordinatorPid },
    private readonly seen: Map<number, SeenStatus> = new Map(),
    knownSenders: readonly Pid[] = [],
  ) {
    this.gm = ring.gm;
    this.coordinator = ring.coordinator;
    this.knownSenders = new Set(knownSenders);
    process.vm.markRule(MIR_10);
  }

  get length(): number {
    return this.inner.length;
  }

  get depth(): number {
    return this.inner.depth;
  }

  get readyBytes(): number {
    return this.inner.readyBytes;
  }

  get mayExpire(): boolean {
    return this.inner.mayExpire;
  }

  get headExpiresAtUs(): number {
    return this.inner.headExpiresAtUs;
  }

  orderRejected(ackTags: readonly number[]): readonly number[] {
    return this.inner.orderRejected?.(ackTags) ?? ackTags;
  }

  broadcast(instruction: Instruction): void {
    this.process.send(this.gm, instruction);
  }

  /** Notifies all mirrors of the depth of the queue (MIR-27). */
  broadcastDepth(): void {
    this.broadcast({ type: 'depth', depth: this.inner.depth });
  }

  /** Handles the death of a publishing channel, as reported by the coordinator (MIR-36). */
  senderDied(channel: Pid): void {
    this.knownSenders.delete(channel);
    this.broadcast({ type: 'sender_death', channel });
  }

  publish(
    message: BasicMessage,
    properties: MessageProperties,
    delivered: boolean,
    channel: ChannelPid,
  ): void {
    this.broadcast({ type: 'publish', message, properties, channel });
    this.inner.publish(message, properties, delivered, channel);
    this.ensureMonitoring(channel);
  }

  publishDelivered(message: BasicMessage, properties: MessageProperties, channel: ChannelPid): number {
    this.broadcast({ type: 'publish_delivered', message, properties, channel });
    const ackTag = this.inner.publishDelivered(message, properties, channel);
    this.ensureMonitoring(channel);
    return ackTag;
  }

  discard(message: BasicMessage, channel: ChannelPid): void {
    this.process.vm.markRule(MIR_42);
    this.broadcast({ type: 'discard', message, channel });
    this.ensureMonitoring(channel);
  }

  /**
   * Returns true if the message has already come through the ring. The caller then drops this copy before it registers
   * the confirm. So the channel never gets a confirm, even if the message is reported as safe here (MIR-37).
   */
  isDuplicate(message: BasicMessage): boolean {
    const status = this.seen.size === 0 ? undefined : this.seen.get(message.serial);
    if (status === undefined) return false;
    this.process.vm.markRule(MIR_37);
    this.seen.delete(message.serial);
    if (status !== 'published') this.confirmed.push(message.serial);
    return true;
  }

  fetch(ackRequired: boolean): Fetched | undefined {
    const fetched = this.inner.fetch(ackRequired);
    if (fetched !== undefined) {
      this.broadcast({
        type: 'drop',
        length: this.inner.length,
        count: 1,
        ackRequired,
        lastSerial: fetched.message.serial,
      });
    }
    return fetched;
  }

  /** Takes expired messages and tells mirrors of all of them in one broadcast. */
  takeExpired(nowUs: number, ackRequired: boolean): readonly Fetched[] {
    const taken = this.inner.takeExpired(nowUs, ackRequired);
    if (taken.length > 0) {
      this.broadcast({
        type: 'drop',
        length: this.inner.length,
        count: taken.length,
        ackRequired,
        lastSerial: taken.at(-1)!.message.serial,
      });
    }
    return taken;
  }

  ack(ackTags: readonly number[]): readonly number[] {
    const serials = this.inner.ack(ackTags);
    if (serials.length > 0) this.broadcast({ type: 'ack', serials });
    return serials;
  }

  requeue(ackTags: readonly number[]): readonly number[] {
    const serials = this.inner.requeue(ackTags);
    this.broadcast({ type: 'requeue', serials });
    return serials;
  }

  purge(): number {
    this.broadcast({ type: 'drop', length: 0, count: this.inner.length, ackRequired: false });
    return this.inner.purge();
  }

  drainConfirmed(): readonly number[] {
    const safe = this.inner.drainConfirmed();
    if (this.seen.size === 0 && this.confirmed.length === 0) return safe;
    const confirmed = this.confirmed;
    this.confirmed = [];
    for (const serial of safe) {
      // The direct copy has not come yet. The confirm is due when it comes.
      if (this.seen.get(serial) === 'published') this.seen.set(serial, 'confirmed');
      else confirmed.push(serial);
    }
    return confirmed;
  }

  get syncNeed(): SyncNeed {
    return this.inner.syncNeed;
  }

  sync(done: () => void): void {
    this.inner.sync(done);
  }

  all(): IterableIterator<HeldMessage> {
    return this.inner.all();
  }

  outstanding(ackTag: number): BasicMessage | undefined {
    return this.inner.outstanding(ackTag);
  }

  unsaved(): IterableIterator<BasicMessage> {
    return this.inner.unsaved();
  }

  losePower(): boolean {
    return this.inner.losePower();
  }

  get storage(): StorageTraits {
    return this.inner.storage;
  }

  convert(storage: StorageTraits): void {
    this.broadcast({ type: 'set_queue_version', version: storage.version });
    this.inner.convert(storage);
  }

  terminate(reason: TerminateReason): void {
    this.inner.terminate(reason);
  }

  private ensureMonitoring(channel: Pid): void {
    if (this.knownSenders.has(channel)) return;
    this.knownSenders.add(channel);
    this.process.send(this.coordinator, { type: 'ensure_monitoring', channels: [channel] });
  }
}
