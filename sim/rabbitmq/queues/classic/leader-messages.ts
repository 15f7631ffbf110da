/** Messages between channels and the replicas of a classic queue. */
import type { LimiterPid, ResumeChannel } from '../../broker/channels/limiter.ts';
import type { QueueRecord } from '../../broker/queue-record.ts';
import type {
  ChannelPid,
  ConsumeRequest,
  DeleteOptions,
  Delivery,
  LinkCredit,
  QueueDelivery,
  QueueStatistics,
} from '../../broker/queue-type.ts';
import type {
  CallRequest,
  DownMessage,
  ExitMessage,
  Message,
  Pid,
  ReplyMessage,
} from '../../../world/erlang/message.ts';
import type { Rule } from '../../../catalog/rules/registry.ts';
import type { RecordNumber } from '../../../kernel/record-values.ts';

/** A publish, from a channel to each replica (MIR-8). Every such message costs credit (MIR-47). */
export interface DeliverToQueue extends Message {
  readonly type: 'deliver';
  readonly delivery: Delivery;
  readonly channel: ChannelPid;
  /** True for the copy sent to a mirror. */
  readonly asMirror: boolean;
}

/** Exit signal for a replica that is not wanted any more. `rule` is the rule that decided so. */
export interface DropReplica extends ExitMessage {
  readonly rule?: Rule;
}

/** Channel to leader: a consumer acknowledges or rejects messages. Acknowledgements overtake publishes (OVR-2). */
export interface SettleMessages extends Message {
  readonly type: 'ack' | 'reject';
  readonly ackTags: readonly number[];
  readonly channel: Pid;
  readonly requeue: boolean;
  /** True for `basic.reject`, which some versions count as a failed delivery (BRK-68). */
  readonly isFailure?: boolean;
}

/** Messages that a leader handles, from channels, from operators and from its own timers. */
export type ToLeader =
  | DeliverToQueue
  | DropReplica
  | SettleMessages
  | DownMessage
  | ResumeChannel
  | Readonly<
      /** `count` more deliveries are on their way to the client (BRK-27). */
      | { type: 'notify_sent'; channel: Pid; count: number }
      | { type: 'link_credit'; channel: Pid; consumerTag: string; link: LinkCredit }
      /** `limiter` limits the whole channel from now on; null: the channel has no limit (BRK-29). */
      | { type: 'limit_channel'; channel: Pid; limiter: LimiterPid | null }
      /**
       * The policy of the queue has changed. `because` is the step of `chaos` that changed it; `NO_RECORD` if there is
       * none.
       */
      | { type: 'policy_changed'; because: RecordNumber }
      | { type: 'sync_timeout'; reason: SyncReason }
      /** The head may have expired. Timers of an earlier `version` of the settings are ignored. */
      | { type: 'drop_expired'; version: number }
      | {
          type: 'init' | 'depth_timeout' | 'limit' | 'maybe_expire' | 'mirrors_changed' | 'notify_decorators';
        }
    >;

/** Reason for a disk sync: a publisher waits, or the queue has been silent. */
export type SyncReason = 'confirms' | 'idle';

/** Calls that a leader answers. */
export type QueueCall =
  /** To a process that was just started. */
  | (CallRequest<'init', InitAnswer> & { readonly mode: 'new' | 'recover' })
  /** `exclusive`: the consumer cannot be added because of an exclusive consumer. */
  | (CallRequest<'basic_consume', 'ok' | 'exclusive'> &
      Readonly<{ channel: ChannelPid; spec: ConsumeRequest }>)
  | (CallRequest<'basic_cancel', 'ok'> & Readonly<{ channel: Pid; consumerTag: string }>)
  /** Null: nothing is ready. */
  | (CallRequest<'basic_get', GetAnswer | null> & Readonly<{ channel: ChannelPid; noAck: boolean }>)
  /** The channel closes in order (BRK-36). */
  | (CallRequest<'notify_down', 'ok'> & { readonly channel: Pid })
  | CallRequest<'stat', QueueStatistics>
  /** A mirror answers this call too. */
  | CallRequest<'info', QueueStatistics | { readonly isSynchronised: boolean }>
  /** The answer is the number of messages removed. */
  | CallRequest<'purge', number>
  | (CallRequest<'delete', DeleteAnswer> & DeleteOptions);

/** Mirroring adds its messages and calls to these two interfaces, because this folder does not import it. */
export interface MirroringMessages {}
export interface MirroringCalls {}

export type MirroringMessage = MirroringMessages[keyof MirroringMessages];
export type MirroringCall = MirroringCalls[keyof MirroringCalls];

/** The mailbox of a replica in any role. A sender cannot know the role. `decide` makes a restarted process find it. */
export type QueueMailbox = ToLeader | MirroringMessage | Message<'decide'>;
export type QueueRequest = QueueCall | MirroringCall;
export type QueuePid = Pid<QueueMailbox, QueueRequest>;

/** What a selective receive examines: a message, a late reply, or a call without its envelope. */
export type QueueTerm = QueueMailbox | QueueRequest | ReplyMessage;

export type DeleteAnswer = { readonly messageCount: number } | 'in_use' | 'not_empty' | 'timed_out';

export interface GetAnswer {
  readonly delivery: QueueDelivery;
  readonly messagesReady: number;
}

export type InitAnswer =
  /** `absent`: a durable queue of that name exists, and its home node is down (BRK-14). */
  | { readonly outcome: 'created' | 'existing' | 'absent'; readonly record: QueueRecord }
  | { readonly outcome: 'owner_died' }
  /** The metadata could not be changed in time. */
  | { readonly outcome: 'timed_out' };

/** Messages from a replica to a channel. */
export type ToChannel = Readonly<
  /** The publishes with these confirm numbers are safe on this replica. */
  | { type: 'queue_confirm'; replica: Pid; confirmNumbers: readonly number[] }
  /** The queue is full and has refused this publish (BRK-41). */
  | { type: 'queue_rejection'; replica: Pid; confirmNumber: number }
  /** Messages for one or more of the channel's consumers, in order. */
  | { type: 'queue_deliver'; noAck: boolean; deliveries: readonly QueueDelivery[] }
>;
