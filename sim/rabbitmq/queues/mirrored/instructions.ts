/**
 * Instructions that replicas of a mirrored queue broadcast through the ring (MIR-10). All replicas share an
 * instruction, so it is never changed. The same object is the message to the ring process and the instruction: a
 * broadcast costs one allocation for any number of mirrors.
 */
import type { BasicMessage } from '../../broker/amqp/basic-message.ts';
import type { Message, Pid } from '../../../world/erlang/message.ts';
import type { Rule } from '../../../catalog/rules/registry.ts';
import type { RecordNumber } from '../../../kernel/record-values.ts';
import type { ChannelPid } from '../../broker/queue-type.ts';
import type { MessageProperties } from '../classic/backing-queue.ts';
import type { StorageVersion } from '../classic/storage.ts';
import type { SyncerPid, SyncRound } from './sync-messages.ts';

export type Instruction = Readonly<
  /** The leader enqueued a message, or handed it straight to a consumer that must acknowledge (`publish_delivered`). */
  | {
      type: 'publish' | 'publish_delivered';
      message: BasicMessage;
      properties: MessageProperties;
      channel: ChannelPid;
    }
  /** The leader handled a message without storing it. */
  | { type: 'discard'; message: BasicMessage; channel: ChannelPid }
  /** The leader took `count` messages from its head and has `length` left. Only the journal uses `lastSerial`. */
  | { type: 'drop'; length: number; count: number; ackRequired: boolean; lastSerial?: number }
  /** Acknowledged or requeued messages, named by serial, because replicas may number messages differently. */
  | { type: 'ack' | 'requeue'; serials: readonly number[] }
  | { type: 'depth'; depth: number }
  | { type: 'set_queue_version'; version: StorageVersion }
  | { type: 'sender_death'; channel: Pid }
  | { type: 'sync_start'; round: SyncRound; syncer: SyncerPid; mirrors: readonly Pid[] }
  /** `rule` is the rule by which the copies are deleted (MIR-21, MIR-22). */
  | { type: 'delete_and_terminate'; rule: Rule; because: RecordNumber }
  | { type: 'ensure_monitoring'; channels: readonly Pid[] }
  | { type: 'request_depth' }
  /** `process_death` and `hibernate_heartbeat` only cause traffic in the ring (MIR-14). */
  | { type: 'process_death' | 'hibernate_heartbeat' }
>;

export type Publish = Extract<Instruction, { type: 'publish' | 'publish_delivered' }>;
export type Discard = Extract<Instruction, { type: 'discard' }>;
export type SyncStart = Extract<Instruction, { type: 'sync_start' }>;

/** Mirroring to a replica: run an action that depends on the replica's present role (OVR-2: priority 6). */
export interface RunBackingQueue extends Message {
  readonly type: 'run_backing_queue';
  readonly action: 'depth' | 'sender_death' | 'confirm_sender_death';
  /** The channel that the action concerns, or null. */
  readonly channel: Pid | null;
}

/**
 * All instructions of one flush of a ring process. The batch is one publication of the ring: it is sent, acknowledged
 * and inherited as a whole. It is also the message that passes the instructions to a mirror.
 */
export interface Batch extends Message {
  readonly type: 'gm';
  /** Number of the sender's flush, from 0. */
  readonly number: number;
  readonly instructions: readonly Instruction[];
  readonly bytes: number;
  /** True if the batch has an instruction that concerns ring processes. */
  readonly hasControl: boolean;
}

/** Estimated size on the wire of an instruction without its message. */
const INSTRUCTION_BYTES = 90;

/** True if ring processes handle the instruction before, or instead of, a mirror. */
export function isControl({ type }: Instruction): boolean {
  switch (type) {
    case 'sync_start':
    case 'delete_and_terminate':
    case 'ensure_monitoring':
    case 'request_depth':
    case 'process_death':
    case 'hibernate_heartbeat':
      return true;
    default:
      return false;
  }
}

/** Bytes of an instruction on the wire, message content included. */
export function estimateInstructionBytes(instruction: Instruction): number {
  const isPublish = instruction.type === 'publish' || instruction.type === 'publish_delivered';
  return INSTRUCTION_BYTES + (isPublish ? instruction.message.wireBytes : 0);
}
