/**
 * The record of a queue in the metadata (`amqqueue`), and the tables for it. The live record contains the queue's
 * processes. The durable record survives a full stop of the cluster and contains no process except the leader (MIR-6).
 */
import type { FieldTable } from './amqp/basic-message.ts';
import { defineTable } from '../metadata/database.ts';
import type { Pid } from '../../world/erlang/message.ts';
import type { BrokerQueueType } from '../../world/records/queue-types.ts';

/** The policies that apply to a queue, merged, as the queue's record stores them. */
export interface EffectivePolicy {
  /** The policy of a user. Null if only an operator's policy applies. */
  readonly name: string | null;
  /** The policy of an operator that is merged into the definition. Absent: none. */
  readonly operator?: string;
  readonly definition: FieldTable;
}

export interface QueueRecord {
  readonly name: string;
  readonly type: BrokerQueueType;
  readonly durable: boolean;
  readonly autoDelete: boolean;
  /** The connection that owns an exclusive queue, or null. */
  readonly exclusiveOwner: Pid | null;
  readonly arguments: FieldTable;
  /** The leader, or null if none was ever started. */
  readonly pid: Pid | null;
  readonly policy: EffectivePolicy | null;
  readonly policyVersion: number;
  readonly state: 'live' | 'stopped' | 'crashed';
  /** Data that the queue type stores here. Only the queue type's own files read it. */
  readonly typeState?: unknown;
  /** Processes that the queue type stores here. The durable form of the record does not contain them. */
  readonly typeProcesses?: unknown;
  /** The members of a quorum queue. Absent for other types. */
  readonly quorum?: QuorumMembers;
}

/** The members of a quorum queue, wherever its leader is (QQ-2). */
export interface QuorumMembers {
  /** A number that distinguishes this queue from an earlier queue of the same name. */
  readonly cluster: number;
  /** The nodes of the members. The first node is that of the first leader. */
  readonly nodes: readonly string[];
}

/** Live queues, which routing and all operations read. */
export const rabbitQueue = defineTable<QueueRecord>('rabbit_queue', 'ram');
/** Durable queues, in their durable form. */
export const rabbitDurableQueue = defineTable<QueueRecord>('rabbit_durable_queue', 'disc');

/** The durable form of a record (MIR-6, CLU-7). */
export function toDurableForm(record: QueueRecord): QueueRecord {
  return record.typeProcesses === undefined ? record : { ...record, typeProcesses: undefined };
}
