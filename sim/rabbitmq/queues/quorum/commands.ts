/**
 * The protocol of `rabbit_fifo`: the commands in the log of a quorum queue, and messages of its members to channels.
 */
import type { RecordNumber } from '../../../kernel/record-values.ts';
import type { BasicMessage } from '../../broker/amqp/basic-message.ts';
import type { CallRequest, Message } from '../../../world/erlang/message.ts';
import type {
  CommandEvent,
  DownCommand,
  LogCommand,
  MembershipCommand,
  RaEvent,
} from '../../../world/raft/raft-messages.ts';
import type { ChannelPid, LinkCredit, QueueStatistics } from '../../broker/queue-type.ts';
import type { Backlog } from '../shared/backlog.ts';
import type { DeadLetterWorkerPid } from './dead-letter-worker.ts';
import type { FifoConfig } from './fifo-config.ts';
import type { FifoVersion } from './quorum-parts.ts';
import { countReportedDeliveries, type QueuedMessage } from './waiting-messages.ts';

/** The identity of a consumer: its tag and its channel. */
export class ConsumerId {
  /** Tag and channel as one key for tables. Built once, because every member looks consumers up by it. */
  readonly key: string;

  constructor(
    readonly tag: string,
    readonly pid: ChannelPid,
  ) {
    this.key = `${pid.process.id}/${tag}`;
  }
}

export type FifoCommand =
  /** `enqueueNumber` numbers the enqueues of a channel from 1. Enqueues without a channel are not tracked (QQ-16). */
  | {
      readonly kind: 'enqueue';
      readonly pid: ChannelPid;
      readonly enqueueNumber: number;
      readonly message: BasicMessage;
      /** True for the command format of 4.0, which older state machines do not know (U-35). */
      readonly isNew?: true;
    }
  | { readonly kind: 'enqueue_untracked'; readonly message: BasicMessage }
  | { readonly kind: 'register_enqueuer'; readonly pid: ChannelPid }
  | {
      readonly kind: 'checkout';
      readonly consumer: ConsumerId;
      readonly credit: number;
      readonly noAck: boolean;
      readonly priority: number;
      /** Time that the consumer may hold a message; null: the queue's setting applies (Q4-30). */
      readonly timeoutUs: number | null;
      readonly isCredited?: true;
      readonly isNew?: true;
    }
  | { readonly kind: 'credit'; readonly consumer: ConsumerId; readonly link: LinkCredit }
  | { readonly kind: 'cancel'; readonly consumer: ConsumerId }
  | { readonly kind: 'dequeue'; readonly consumer: ConsumerId; readonly settled: boolean }
  /** The end of messages that a consumer held. `discards`: they become dead letters, as failed deliveries or not. */
  | {
      readonly kind: 'settle';
      readonly consumer: ConsumerId;
      readonly ids: readonly number[];
      readonly discards?: 'failed' | 'unharmed';
    }
  /** A return. `isFailure` is true if it counts against the delivery limit (Q4-27). */
  | {
      readonly kind: 'return';
      readonly consumer: ConsumerId;
      readonly ids: readonly number[];
      readonly isFailure: boolean;
    }
  /** A returned message that the leader appends again (QQ-23). */
  | { readonly kind: 'requeue'; readonly consumer: ConsumerId; readonly id: number }
  /** Commands of the worker that publishes dead letters (QQ-25). */
  | { readonly kind: 'dead_letter_checkout'; readonly pid: DeadLetterWorkerPid; readonly prefetch: number }
  | { readonly kind: 'dead_letter_settle'; readonly ids: readonly number[] }
  | { readonly kind: 'purge' }
  /** Switches to a version of the state machine that all members can run (U-32). */
  | { readonly kind: 'switch_version'; readonly version: FifoVersion }
  | { readonly kind: 'note_versions'; readonly versions: ReadonlyMap<string, number> }
  /** Checks for expired messages and passed deadlines. */
  | { readonly kind: 'expire' }
  | { readonly kind: 'purge_nodes'; readonly nodes: readonly string[] }
  /** `because` is the record that says why these settings come late. */
  | { readonly kind: 'update_config'; readonly config: FifoConfig; readonly because?: RecordNumber }
  /** The simulator removes all ready messages, or those in run-length form. `taken` gets null if it cannot. */
  | {
      readonly kind: 'take_backlog';
      readonly what: 'ready' | 'runs';
      readonly taken: (backlog: Backlog | null) => void;
    }
  | { readonly kind: 'put_backlog'; readonly backlog: Backlog }
  | DownCommand
  | MembershipCommand;

export type CommandOf<Kind extends FifoCommand['kind']> = Extract<FifoCommand, { readonly kind: Kind }>;

/** The message of an enqueue; undefined for other commands. */
export function getMessage(command: LogCommand): BasicMessage | undefined {
  return command.kind === 'enqueue' || command.kind === 'enqueue_untracked'
    ? (command as CommandOf<'enqueue' | 'enqueue_untracked'>).message
    : undefined;
}

/** The answers to commands. */
export type FifoReply =
  | 'ok'
  | 'not_enqueued'
  | 'reject_publish'
  | 'empty'
  | 'single_active'
  | { readonly purged: number }
  | { readonly item: DeliveryItem; readonly ready: number };

const COMMAND_BYTES = 100;

/** Estimated size of a command on the wire. */
export function estimateCommandBytes(command: LogCommand): number {
  return COMMAND_BYTES + (getMessage(command)?.wireBytes ?? 0);
}

/** A message on its way to a consumer. `id` counts the deliveries to one consumer. */
export interface DeliveryItem {
  readonly id: number;
  readonly queued: QueuedMessage;
  readonly redelivered: boolean;
}

export function createDeliveryItem(id: number, queued: QueuedMessage): DeliveryItem {
  return { id, queued, redelivered: countReportedDeliveries(queued) > 0 };
}

/** News for a channel: the queue is full, it accepts publishes again, or it was deleted. */
export type ChannelNews = 'reject_publish' | 'go' | 'eol';

export type QueueEvent =
  | CommandEvent
  | { readonly kind: 'delivery'; readonly tag: string; readonly items: readonly DeliveryItem[] }
  | { readonly kind: 'news'; readonly news: ChannelNews }
  /** The consumer has lost messages that it had held for too long (Q4-30). */
  | { readonly kind: 'timed_out'; readonly tag: string }
  | { readonly kind: 'leader_change' };

export type QuorumEvent = RaEvent<QueueEvent>;

/** Messages that a consumer returns. The leader decides which commands it writes for them (QQ-23). */
export interface ReturnCommand extends Message {
  readonly type: 'ra_aux';
  readonly consumer: ConsumerId;
  readonly ids: readonly number[];
  /** True if the return counts against the delivery limit (Q4-27). */
  readonly isFailure: boolean;
  /** The channel, and the channel's number for the command. */
  readonly pid: ConsumerId['pid'];
  readonly commandNumber: number;
}

/** Calls that any member answers: its statistics, and the messages that a consumer still holds. */
export type AskStatistics = CallRequest<'statistics', QueueStatistics>;

/** The answer is null if the queue has no such active consumer. */
export interface AskCheckedOut extends CallRequest<'checked_out', readonly DeliveryItem[] | null> {
  readonly consumer: ConsumerId;
  readonly from: number;
  readonly to: number;
}
