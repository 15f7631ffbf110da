/**
 * Records about messages: events that clients see, and the fate of each physical copy. The ledger gets all its
 * knowledge of messages from these records. `message` is the publisher's number and its sequence number. Nodes, queues,
 * workloads and process roles are stored as the journal's numbers for their names. `workload` is the name of one client
 * of the workload, such as `shop.2`.
 */
import { record, takes } from './record.ts';
import type { ClientName } from './names.ts';

// --- what clients do and see (CLI-21) ---------------------------------------------------------------------

/** A client has written a message to a channel. `attempt` is 1 for the first publish of an id. */
export const published = record('published', 'workload message attempt node');
/**
 * A publisher is about to write a message again, because the message was refused or not confirmed before a timeout or
 * the end of the connection. `because` is the record of the cause, as far as the connection shows it.
 */
export const publishRepeated = record('publish_repeated', 'message because');
/** A publisher has skipped a turn because it had no open channel. The turn had been due for `duration`. */
export const publishSkipped = record(
  'publish_skipped',
  'workload duration',
  takes<{ workload: ClientName }>(),
);
export type BufferDropReason =
  | 'overflow'
  | 'process_ended'
  | 'library_full'
  | 'resend_interrupted'
  | 'qos_2'
  | 'too_large';
/** Explains skipped turns: the buffer of a publisher or its library has dropped messages unsent. */
export const bufferDropped = record(
  'buffer_dropped',
  'workload reason messages because',
  takes<{ reason: BufferDropReason }>(),
);
/** A publisher has not read that the broker closes its channel or connection, and goes on publishing. */
export const closeMissed = record('close_missed', 'client because');
/** A consumer's library still hands over this number of deliveries from a lost channel. The broker requeues them. */
export const deliveriesLeftOver = record('deliveries_left_over', 'workload messages because');
export const confirmed = record('confirmed', 'workload message node');
/** The broker has refused a publish. `because` is the record of the end of the replica that caused the refusal. */
export const nacked = record('nacked', 'workload message node because');
export const returned = record('returned', 'workload message node code');
/** A client has rolled back a message with the rest of its transaction. */
export const rolledBack = record('rolled_back', 'workload message node');
/** A message has been delivered to a consumer workload. */
export const delivered = record('delivered', 'workload message queue node redelivered');
/** A consumer workload has sent an acknowledgement, which may never arrive. */
export const acked = record('acked', 'workload message queue');
/** A consumer workload has sent `basic.reject` or `basic.nack`. */
export const rejectSent = record('reject_sent', 'workload message queue requeue');
/**
 * A consumer of a stream has received another offset than the next one after its last message. `asked` is the
 * `x-stream-offset` with which the consumer has subscribed since then, or empty if it has not subscribed again.
 * `because` is the record of the cause for the end of its earlier channel.
 */
export const streamJumped = record(
  'stream_jumped',
  'workload queue node expected offset asked because',
  takes<{ workload: ClientName }>(),
);
/** A consumer subscribes to a stream again, after all that it has received. `because` is as in `stream_jumped`. */
export const streamResumed = record(
  'stream_resumed',
  'workload queue because',
  takes<{ workload: ClientName }>(),
);
/**
 * A handler has succeeded apart from the acknowledgement: that was automatic or early, or it waits for a confirm, or
 * it can no longer be sent. Otherwise `acked` reports the success.
 */
export const worked = record('worked', 'workload message queue');
/** A consumer workload has lost a message on which it worked, and the broker has no copy any more (MIR-42). */
export const forgotten = record('forgotten', 'workload message queue');
/** An idempotent consumer has dropped a repeated message. */
export const deduplicated = record('deduplicated', 'workload message queue');
/** A consumer has dropped a message because of its redelivered flag. The message may be unhandled. */
export const skipped = record('skipped', 'workload message queue');
/** The drain at the end of the run has taken a message out of a queue. */
export const drained = record('drained', 'message queue node redelivered');

// --- routing ------------------------------------------------------------------------------------------------

/** A channel has found this destination for a message. From now on, a copy (id, queue) exists. */
export const routed = record('routed', 'message queue node');
/** Why a message becomes a dead letter, as in `x-death`. */
export type DeathReason = 'rejected' | 'expired' | 'maxlen' | 'delivery_limit';
/** A message that died in queue `from` was published again by that queue and routed to `queue` (BRK-40). */
export const deadLetterRouted = record(
  'dead_letter_routed',
  'message queue from reason node',
  takes<{ reason: DeathReason }>(),
);
/** Follows `dead_letter_routed` if `from` had already published that dead letter before a crash (QQ-47). */
export const deadLetterRepeated = record('dead_letter_repeated', 'message queue from node');
/** A message that died in queue `from` was published again and found no queue. `queue` is as in `unroutable`. */
export const deadLetterUnrouted = record('dead_letter_unrouted', 'message from node rule queue exchange key');
/** The same for a dead letter that queue `from` keeps, and will publish again (QQ-25). */
export const deadLetterHeld = record('dead_letter_held', 'message from node rule queue exchange key');
/** A delegate of this node has passed a publish on to `receivers` processes here (NET-13). */
export const delegated = record('delegated', 'message node delegate receivers');
/**
 * A message has died in a queue that keeps its dead letters until their targets have confirmed them (QQ-25).
 * `copy_ended` follows after the confirms.
 */
export const deadLetterKept = record(
  'dead_letter_kept',
  'message queue node reason rule',
  takes<{ reason: DeathReason }>(),
);
/** A full queue has refused a publish (BRK-41). */
export const publishRefused = record('publish_refused', 'message queue node rule');
/**
 * A publish to a quorum queue was lost on its way to the leader, or waits at the leader for an earlier one that was
 * lost (QQ-13). The channel sends neither again until it has a reason to.
 */
export const publishHeldUp = record('publish_held_up', 'message queue node rule because');
/**
 * A channel has found no destination for a message (BRK-10). `queue` is a queue that the message would have reached if
 * the queue, or its binding, had not been deleted or left out of an import. Empty if there is no such queue. `exchange`
 * is empty for the default exchange.
 */
export const unroutable = record('unroutable', 'message node rule queue exchange');
/**
 * A broker has dropped a publish. In the usual case the publish had been read or was still in a socket when its
 * connection ended (BRK-37). `rule` gives the reason.
 */
export const publishDropped = record('publish_dropped', 'message node rule because');

// --- physical copies ------------------------------------------------------------------------------------------

/** The replica that has a copy. Quorum queues and streams have only members. */
export type CopyRole = 'leader' | 'mirror' | 'member';
/** Ways in which a copy comes to a replica. */
export type CopyArrival = 'publish' | 'gm' | 'sync' | 'snapshot' | 'recover';
/**
 * A member of a quorum queue records a publish when it applies the log entry, which a majority has on disk by then:
 * `commit` on the leader, and `apply` on the others. The stage is `replicate` on a stream's follower, else empty.
 */
export type CopyStage = 'commit' | 'apply' | 'replicate' | '';
/** A replica has stored the message. */
export const copyStored = record(
  'copy_stored',
  'message queue node role how stage',
  takes<{ role: CopyRole; how: CopyArrival; stage: CopyStage }>(),
);
/** A replica has confirmed the message. */
export const copyConfirmed = record('copy_confirmed', 'message queue node role', takes<{ role: CopyRole }>());
/** The leader has handed the message to a consumer's channel. */
export const copyTaken = record('copy_taken', 'message queue node redelivered autoAck');
/** Follows `copy_taken` with automatic acknowledgement: the consumer is connected from `host` to `node`. */
export const copyAddressed = record('copy_addressed', 'message queue host node');
/** The leader has lost the channel of a consumer that `copy_addressed` has named. */
export const recipientLost = record('recipient_lost', 'queue host node because');
/**
 * The leader has put the message back into the queue after a requeue, the loss of a consumer or a promotion. `because`
 * is the record of the end of the consumer's channel.
 */
export const copyRequeued = record('copy_requeued', 'message queue node rule because');
/**
 * A consumer holds the message, but the queue has lost track of that consumer, so the message is never requeued.
 * `because` is the record of the event that made the consumer unreachable.
 */
export const copyLockedUp = record('copy_locked_up', 'message queue node rule because');
/** The leader has removed the message: it was acknowledged, or delivered with automatic acknowledgement. */
export const copyFinished = record('copy_finished', 'message queue node');
/** Ways in which a copy ends by policy or on request, as opposed to a loss. */
export type CopyEnd =
  | 'purged'
  | 'rejected'
  | 'expired'
  | 'dropped_by_limit'
  | 'dropped_by_delivery_limit'
  | 'dead_lettered';
/**
 * The copy has ended by a policy or an operator. `reason` is the same as in `x-death`, or else `how`. The first such
 * record of each reason cites the queue's settings.
 */
export const copyEnded = record(
  'copy_ended',
  'message queue node how rule reason',
  takes<{ how: CopyEnd; reason: CopyEnd | DeathReason }>(),
);
/**
 * The reasons for the loss of a copy.
 *
 * In memory only: `vm_died`: the VM died, or the power failed before the disk had the copy. `crash`: the process of the
 * replica crashed. `transient`: the leader shut down cleanly, and the message was not meant for the disk.
 * `mirror_stopped`: the same for a mirror.
 *
 * Given up by a mirrored queue: `dropped`: the policy does not want the replica any more. `mirror_ended`: the other
 * replicas went on without the mirror. `mirrors_stopped`: the leader ended all its mirrors, because it stopped or the
 * queue was deleted. `promotion_refused`: the leader was gone, and the mirror was not allowed to lead.
 * `purged_for_sync`: the mirror emptied itself to be filled anew. `sync_interrupted`: the leader was gone before the
 * mirror was full, and the mirror emptied itself again. `rival_leader`: a leader deleted the queue when another one
 * tried to synchronise it.
 *
 * Erased from a disk: `erased`: at its boot the node follows another leader, or a member of the queue is not needed any
 * more. `leader_away`: the same while the node of the leader is away. `queue_unknown`: the cluster does not know the
 * queue. `wiped`: the node lost its data directory.
 *
 * Given up by a quorum queue or a stream: `uncommitted`: no majority had the message, and the next leader has others in
 * its place. `removed`: the member was removed from the queue. `deleted`: the queue was deleted, or the stream dropped
 * its oldest messages. Another member has recorded the end of the message.
 *
 * Never stored: `ignored`: the stream does not take dead letters.
 *
 * With a queue that nobody used: `auto_delete`, `expired` (`x-expires`), `exclusive_owner_down`. With the queue of a
 * STOMP subscription: `subscription_failed`.
 */
export type CopyLoss =
  | 'vm_died'
  | 'crash'
  | 'transient'
  | 'mirror_stopped'
  | 'dropped'
  | 'mirror_ended'
  | 'mirrors_stopped'
  | 'promotion_refused'
  | 'purged_for_sync'
  | 'sync_interrupted'
  | 'rival_leader'
  | 'erased'
  | 'leader_away'
  | 'queue_unknown'
  | 'wiped'
  | 'uncommitted'
  | 'removed'
  | 'deleted'
  | 'ignored'
  | 'auto_delete'
  | 'expired'
  | 'exclusive_owner_down'
  | 'subscription_failed';
/**
 * A replica has lost its copy before the message was finished. Examples are the memory of a dead VM, a directory that
 * was erased at boot, and a purge before a synchronisation. `why` is the reason in one word, and `rule` is the rule's
 * index in the registry. `because` is the record of the event that destroyed this copy and others: the end of the
 * replica, the erasure of its content, or the outage.
 */
export const copyDestroyed = record(
  'copy_destroyed',
  'message queue node role why rule because',
  takes<{ role: CopyRole; why: CopyLoss }>(),
);
/** A delivery with automatic acknowledgement was under way when its connection or channel ended (MIR-42). */
export const deliveryLost = record('delivery_lost', 'message queue node rule because');
