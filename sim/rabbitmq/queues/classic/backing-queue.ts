/**
 * The store that holds the messages of a classic queue (`rabbit_backing_queue`). The queue process of a leader works on
 * this interface. A queue without mirrors has a variable queue behind it. A mirrored leader has one that broadcasts
 * every step before it takes the step. A mirror works on a variable queue of its own.
 */
import type { BasicMessage } from '../../broker/amqp/basic-message.ts';
import type { ChannelPid } from '../../broker/queue-type.ts';
import type { StorageTraits } from './storage.ts';

/** Properties that a queue stores beside the content of a message. */
export interface MessageProperties {
  /** The channel wants a confirm for the message. */
  readonly needsConfirming: boolean;
  /** Virtual time at which the message expires (BRK-39), 0 for never. */
  readonly expiresAtUs: number;
  /** True for a message that the node's account has already, because it arrived during a bulk period. */
  readonly isCounted?: boolean;
}

/** A message taken from the head. `ackTag` is its number in the queue (BRK-24), -1 when no ack is required. */
export interface Fetched {
  readonly message: BasicMessage;
  readonly redelivered: boolean;
  readonly ackTag: number;
}

/** A message in a queue, ready or (`pending`) out for acknowledgement. */
export interface HeldMessage {
  readonly message: BasicMessage;
  readonly ackTag: number;
  readonly pending: boolean;
  readonly expiresAtUs: number;
  /** Absent in a queue without priorities. */
  readonly priority?: number;
}

/** Reason for which a queue process ends. `delete` removes the content; the other reasons keep durable messages. */
export type TerminateReason = 'shutdown' | 'crash' | 'delete';

/**
 * Urgency of the next disk sync. `none`: everything is on disk. `idle`: something is not on disk, but no publisher
 * waits for it. `confirms`: a publisher waits for the sync. `full`: the journal of the index is at its limit and is
 * flushed at once.
 */
export type SyncNeed = 'none' | 'idle' | 'confirms' | 'full';

export interface BackingQueue {
  readonly storage: StorageTraits;
  /** Messages ready for delivery. */
  readonly length: number;
  /** Ready and unacknowledged together. */
  readonly depth: number;
  /** Bytes of the bodies of the ready messages. */
  readonly readyBytes: number;
  /** True if the queue holds a message that has an expiry. */
  readonly mayExpire: boolean;
  /** Time at which the next message to go out expires; 0 if it never does, or if no message is ready. */
  readonly headExpiresAtUs: number;
  /** Appends a message. `delivered`: it was delivered before (MIR-34). `channel` is the publishing channel. */
  publish(
    message: BasicMessage,
    properties: MessageProperties,
    delivered: boolean,
    channel: ChannelPid,
  ): void;
  /** Hands a message to a consumer that must acknowledge. Returns its ackTag. Only called while the queue is empty. */
  publishDelivered(message: BasicMessage, properties: MessageProperties, channel: ChannelPid): number;
  /** Notes a message that never entered the queue: it was refused, or given away with automatic acknowledgement. */
  discard?(message: BasicMessage, channel: ChannelPid): void;
  /** True if the message is known already: a promoted mirror had received it from the ring (MIR-37). */
  isDuplicate?(message: BasicMessage): boolean;
  fetch(ackRequired: boolean): Fetched | undefined;
  /** Takes expired messages from the head, in order, up to the first message that has not expired by `nowUs`. */
  takeExpired(nowUs: number, ackRequired: boolean): readonly Fetched[];
  /** Removes acknowledged messages. Returns the serials of those that were out, in the order given. */
  ack(ackTags: readonly number[]): readonly number[];
  /** Puts messages back to their original positions, flagged as delivered (BRK-32). Returns serials as `ack` does. */
  requeue(ackTags: readonly number[]): readonly number[];
  /** The order in which these messages are dead-lettered if they are rejected together. Absent: as given. */
  orderRejected?(ackTags: readonly number[]): readonly number[];
  /** Counts a failed delivery of an unacknowledged message (BRK-68). */
  countFailure?(ackTag: number): void;
  /** Removes all ready messages and returns their number. */
  purge(): number;
  /** Takes the serials of messages that have become safe since the last call (MIR-31). */
  drainConfirmed(): readonly number[];
  /** Urgency of a sync now. `SyncSchedule` turns it into timers (BRK-22, BRK-23). */
  readonly syncNeed: SyncNeed;
  /** Starts the sync. When `done` is called, `drainConfirmed` has more serials. */
  sync(done: () => void): void;
  /** Ready and unacknowledged messages in queue order, for synchronisation. */
  all(): IterableIterator<HeldMessage>;
  /** The unacknowledged message with this ackTag, or undefined. */
  outstanding(ackTag: number): BasicMessage | undefined;
  /**
   * Messages, ready or unacknowledged, whose copy is only in the memory of this VM: the death of the VM would destroy
   * them. After `terminate`, the messages that did not survive the end of the process.
   */
  unsaved(): IterableIterator<BasicMessage>;
  /** Undoes the writes that only the operating system had. Returns true if that adds messages to `unsaved`. */
  losePower(): boolean;
  /** Changes the storage version, because the policy has changed. */
  convert(storage: StorageTraits): void;
  terminate(reason: TerminateReason): void;
}
