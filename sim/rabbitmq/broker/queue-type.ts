/**
 * The interface of a queue type (`rabbit_queue_type`). `QueueType` contains the operations of a node: declare, delete,
 * recover and others. `QueueClient` is the part of a queue type inside every channel, which talks to the queue's
 * processes. The broker uses queues only through these interfaces.
 */
import type { RecordNumber } from '../../kernel/record-values.ts';
import type { BasicMessage, FieldTable } from './amqp/basic-message.ts';
import type { ErlangProcess } from '../../world/erlang/erlang-process.ts';
import type { Pid } from '../../world/erlang/message.ts';
import type { ChannelMailbox } from './channel-messages.ts';
import type { ChannelError } from './errors.ts';
import type { LimiterPid } from './channels/limiter.ts';
import type { NodeContext } from './node-context.ts';
import type { QueueRecord } from './queue-record.ts';
import type { BrokerQueueType } from '../../world/records/queue-types.ts';

/** A message that a channel hands to the queues to which the message was routed. */
export interface Delivery {
  readonly message: BasicMessage;
  /** The publish's number in its channel if the channel is in confirm mode, otherwise 0. */
  readonly confirmNumber: number;
  readonly mandatory: boolean;
}

export interface ConsumeRequest {
  readonly consumerTag: string;
  readonly noAck: boolean;
  readonly exclusive: boolean;
  /** The prefetch limit. 0 means no limit. */
  readonly prefetch: number;
  /** The limit that the client has set without effect, because of automatic acknowledgements. Absent: `prefetch`. */
  readonly prefetchAsked?: number;
  readonly arguments: FieldTable;
  /** The limiter that the queue must ask before each delivery, if the whole channel is limited (BRK-29). */
  readonly limiter?: LimiterPid | null;
  /** The consumer starts without credit, and only `grantCredit` gives it any (A1-4). */
  readonly isCredited?: true;
}

/** The state of a link, as its receiver sees it: after `deliveryCount` deliveries, it takes `credit` more. */
export interface LinkCredit {
  readonly deliveryCount: number;
  readonly credit: number;
}

/** A message on its way to a consumer. `settle` needs its `messageId`. */
export interface QueueDelivery {
  readonly queue: string;
  readonly consumerTag: string;
  /** The process that waits for the acknowledgement. */
  readonly queuePid: Pid;
  readonly messageId: number;
  readonly redelivered: boolean;
  readonly message: BasicMessage;
}

/**
 * A consumer's answer to a delivery. `requeue` is `basic.reject` and `release` is `basic.nack`, both with requeue.
 * `discard` is `basic.reject` and `pass_over` is `basic.nack`, both without requeue. Some queue types count the two as
 * different failures (Q4-27).
 */
export type SettleOperation = 'complete' | 'requeue' | 'release' | 'discard' | 'pass_over';

export interface QueueStatistics {
  readonly messagesReady: number;
  readonly messagesUnacknowledged: number;
  readonly consumers: number;
  /** The number that a declaration reports, without consumers that wait their turn (QQ-37). Absent: `consumers`. */
  readonly activeConsumers?: number;
  /** The number of returned messages that wait before their next delivery (Q4-29). */
  readonly messagesDelayed?: number;
  /** The number of dead letters that wait for their targets (QQ-25). Absent for types that keep no dead letters. */
  readonly deadLettersKept?: number;
}

/** Each queue type adds the messages for its client to this interface, because this folder imports no queue type. */
export interface QueueTypeMessages {}

export type FromQueue = QueueTypeMessages[keyof QueueTypeMessages];

/** A channel as queues see it, or another process with clients of queue types. */
export type ChannelPid = Pid<FromQueue>;

/** The messages that the client of a queue type leaves to others. */
export type NotForClient<Name extends keyof QueueTypeMessages> = Exclude<
  ChannelMailbox,
  QueueTypeMessages[Name]
>;

/** The parts of a channel that the client of a queue type can use. */
export interface ChannelPort {
  readonly context: NodeContext;
  readonly process: ErlangProcess<FromQueue>;
  /** True if the sender keeps each message until it is settled. A refusal then loses nothing and is not recorded. */
  readonly keepsPublishes?: boolean;
  /** The delivery tag that the channel gives out next. Absent for senders that receive nothing. */
  readonly nextDeliveryTag?: number;
  /** These publishes are safe: every replica that was asked has confirmed, or is known to be dead (MIR-30). */
  confirmed(queue: string, confirmNumbers: readonly number[]): void;
  /** The queue has refused these publishes or died with them. `because`: the end of the last replica. */
  rejected(queue: string, confirmNumbers: readonly number[], because?: RecordNumber): void;
  /** This queue was deleted together with these publishes. */
  deleted(queue: string, confirmNumbers: readonly number[]): void;
  /** A queue that this process has used was deleted. Called after `deleted`, also if no publish was open. */
  queueDeleted?(queue: string): void;
  deliver(noAck: boolean, deliveries: readonly QueueDelivery[]): void;
  /** The leader is gone, for the `reason` in the DOWN message. Consumers subscribe again or are notified (MIR-43). */
  consumersLost(queue: string, reason: string, because?: RecordNumber): void;
  /** The queue has taken back messages that this consumer held for too long: the client is notified (Q4-30). */
  consumerTimedOut(queue: string, consumerTag: string): void;
  /** Closes the channel, because the queue cannot serve its request. Absent: the error is not reported. */
  failed?(error: ChannelError): void;
  /** Names a queue for which no credit is left. Without one, all credit is back (MIR-47). */
  flow(queue: string | undefined): void;
  /** True if the latest deliveries wait for the channel's blocked writer. `writerGoesOn` is called later. */
  readonly isWriterStalled: boolean;
}

/** The answer to `basic.get`. Null: the queue is empty. `retry`: the leader is dead (MIR-45). */
export type GetResult = { delivery: QueueDelivery; messagesReady: number } | ChannelError | 'retry' | null;

/** The part of a queue type that lives in one channel. */
export interface QueueClient {
  /** Registers with the queue before a message goes to queues of any type. It may block the channel. */
  prepare?(queue: QueueRecord): void;
  deliver(queues: readonly QueueRecord[], delivery: Delivery): void;
  consume(
    queue: QueueRecord,
    spec: ConsumeRequest,
    done: (error: ChannelError | 'retry' | null) => void,
  ): void;
  cancel(queue: QueueRecord, consumerTag: string, done: (error?: ChannelError) => void): void;
  /** Fetches a message for `basic.get`. */
  get(queue: QueueRecord, noAck: boolean, done: (answer: GetResult) => void): void;
  settle(
    operation: SettleOperation,
    queue: string,
    queuePid: Pid,
    consumerTag: string,
    messageIds: readonly number[],
  ): void;
  /** Sets the credit of a consumer with `isCredited`. Absent: link credit is not modelled for the type. */
  grantCredit?(queue: string, consumerTag: string, link: LinkCredit): void;
  /** True if the client has used a queue of this name, and has not heard of its end (BRK-74). */
  hasState?(queue: string): boolean;
  /**
   * Notifies the queues from which the channel consumes that its shared limit has started or ended (BRK-29). `limiter`
   * is the limiter's process, or null if there is no limit any more.
   */
  limitChanged?(limiter: LimiterPid | null): void;
  /** The channel's writer has written its backlog (BRK-27). */
  writerGoesOn?(): void;
  /** Handles a message or DOWN from a queue process. Returns false if it does not belong to this queue type. */
  readonly handleMessage: (message: ChannelMailbox) => boolean;
  /** Closes the client in order. The queues are notified and answer within 15 s, and then `done` is called (BRK-36). */
  close(done: () => void): void;
}

/** An operation inside `caller`, which may be suspended until `done`. `More`: further arguments before `done`. */
export type QueueOperation<Answer, More extends readonly unknown[] = []> = (
  context: NodeContext,
  caller: ErlangProcess,
  record: QueueRecord,
  ...more: [...More, done: (answer: Answer) => void]
) => void;

/** The operations of a queue type for moving leaders, as `rabbitmq-queues rebalance` does (MIR-51). */
export interface QueueLeadership {
  isReplicated(record: QueueRecord): boolean;
  /** The nodes that have replicas of the queue or should have them, the leader's node included. */
  replicas(context: NodeContext, record: QueueRecord): readonly string[];
  /** Moves the leader to a node with a replica. `done` gets null, or the reason why the leader has not moved. */
  readonly transfer: QueueOperation<string | null, [destination: string]>;
  /**
   * Stops all members and elects a new leader. Among equal members, the one on `preferred` wins. `done` gets the
   * leader's node, or null if no leader was elected in time. Absent: the type has no such operation.
   */
  readonly restart?: QueueOperation<string | null, [preferred: string | null]>;
}

/** The metrics of a stream's replica, as its own node counts them. Offsets are -1 if there is no message yet. */
export interface ReplicaMetrics {
  readonly epoch: number;
  /** The offset of the last message. */
  readonly offset: number;
  /** The last offset that a majority has, and in `committedChunk` the first offset of the same chunk. */
  readonly committedOffset: number;
  readonly committedChunk: number;
  readonly firstOffset: number;
  /** The number of consumers on the replica's node. For a writer, the replicas count, too. */
  readonly readers: number;
  readonly segments: number;
}

export interface ReplicaStatus {
  readonly node: string;
  readonly isWriter: boolean;
  /** Null if the replica does not run or its node does not answer. */
  readonly metrics: ReplicaMetrics | null;
}

/** How `rabbitmq-queues` and `rabbitmq-streams` change members. Errors are texts of these tools; null: success. */
export interface QueueMembership {
  members(record: QueueRecord): readonly string[];
  readonly add: QueueOperation<string | null, [node: string]>;
  /** `add` for a command that names one queue, and brings a timeout of its own. Absent: the same as `add`. */
  readonly addToOne?: QueueOperation<string | null, [node: string]>;
  readonly remove: QueueOperation<string | null, [node: string]>;
  /** The metrics of each replica of a stream. Absent: the type has no such metrics. */
  readonly replicas?: QueueOperation<readonly ReplicaStatus[]>;
  /** Makes the member on this node the only one by force, with its data. Absent: the type has no such operation. */
  readonly keepOnlyThis?: QueueOperation<string | null>;
}

/** `existing`: another client has declared the queue meanwhile. */
export type DeclareResult = { record: QueueRecord; existing: boolean } | ChannelError;
export type DeleteResult = { messageCount: number } | ChannelError | 'retry';
/** The number of purged messages. */
export type PurgeResult = number | ChannelError | 'retry';
export type StatisticsResult = QueueStatistics | 'retry';

export interface DeleteOptions {
  readonly ifUnused: boolean;
  readonly ifEmpty: boolean;
  /** No user has asked for the deletion, so the messages count as lost, not as purged (SP-11). */
  readonly isUnwanted?: true | undefined;
}

/** A queue type on one node. All operations run inside `caller`, which may be suspended until `done`. */
export interface QueueType {
  readonly name: BrokerQueueType;
  /** Starts the processes and writes the record. */
  readonly declare: QueueOperation<DeclareResult>;
  readonly delete: QueueOperation<DeleteResult, [options: DeleteOptions]>;
  readonly purge: QueueOperation<PurgeResult>;
  readonly statistics: QueueOperation<StatisticsResult>;
  /** Notifies the leader of this queue that a changed policy applies (MIR-25). */
  policyChanged(context: NodeContext, caller: ErlangProcess, record: QueueRecord, done: () => void): void;
  /** Called when another node has come or gone, or when a policy was set through this node. */
  surroundingsChanged?(context: NodeContext): void;
  client(port: ChannelPort): QueueClient;
  /** Publishes a message from a queue's process to queues of this type, without confirms and credit (BRK-40). */
  deliverUntracked(
    context: NodeContext,
    sender: ErlangProcess,
    queues: readonly QueueRecord[],
    message: BasicMessage,
  ): void;
  /** True if `present` is another queue than `former`, for types whose old records cannot reach a new queue. */
  isRedeclared?(former: QueueRecord, present: QueueRecord): boolean;
  /** Returns whether the durable queue must be recovered on this node at boot (MIR-20, CLU-15). */
  isRecoverable(context: NodeContext, record: QueueRecord): boolean;
  /** Starts the leader of a durable queue from this node's disk. Calls `done` when the leader has recovered. */
  recover(context: NodeContext, caller: ErlangProcess, record: QueueRecord, done: () => void): void;
  /** Starts the mirrors that belong on this node, after the virtual host has started here (MIR-24). */
  virtualHostUp(context: NodeContext): void;
  /** Erases the data of queues that this node will not recover. Called at boot before the recovery (MIR-23). */
  eraseStale(context: NodeContext, recovering: readonly string[]): void;
  /** Operations for moving leaders. Absent if the type's queues have no replicas. */
  readonly leadership?: QueueLeadership;
  /** Operations for changing single members. Absent if operators cannot do this. */
  readonly membership?: QueueMembership;
  /** True if the queue would lose its majority without its replica here. Absent: the type has no majorities. */
  isCritical?(context: NodeContext, record: QueueRecord, online: OnlineReplicas): boolean;
  /** The names of processes that all queues of the type need and that would lose their majority without this node. */
  criticalComponents?(context: NodeContext, online: OnlineReplicas): readonly string[];
  /** Removes everything but members, which are already gone, from a node that leaves the cluster for good. */
  forgetNode?(context: NodeContext, caller: ErlangProcess, node: string, done: () => void): void;
  /** Prepares the node for maintenance (`drain`), or ends the maintenance (`revive`) (BRK-56). */
  drain?(context: NodeContext, caller: ErlangProcess, done: () => void): void;
  revive?(context: NodeContext, caller: ErlangProcess, done: () => void): void;
  /** Ends every process of this type in an orderly stop. Calls `done` when the last one has ended (CLU-22). */
  stop(context: NodeContext, caller: ErlangProcess, done: () => void): void;
}

/** The credit that is left to a sender which has made `deliveries`, some of which the receiver had not seen yet. */
export function computeCreditLeft({ deliveryCount, credit }: LinkCredit, deliveries: number): number {
  return Math.max(0, deliveryCount + credit - deliveries);
}

/** The running nodes that have answered a check, each with the quorum queues whose member is online there. */
export type OnlineReplicas = ReadonlyMap<string, ReadonlySet<string>>;
