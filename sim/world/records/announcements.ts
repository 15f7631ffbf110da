/** What `Journal.announce` passes to listeners. All of it follows from the records, so the hash need not cover it. */
import type { ClientName } from './names.ts';
import { record, takes } from './record.ts';

/** Follows the `queue_promoted` record of an election. The `term` of a stream is its epoch. */
export const leaderElected = record('leader_elected', 'queue node term');
/** Directly precedes the `nacked` or `publish_dropped` record of a publish that this queue has refused. */
export const refusedByQueue = record('refused_by_queue', 'queue');
/** Directly precedes a `publish_dropped` record: this queue has held the channel in flow control for `elapsed`. */
export const heldByQueue = record('held_by_queue', 'queue elapsed');
/** A node has written a delivery to its consumer's connection, and has acknowledged it automatically. */
export const autoAckedWritten = record('auto_acked_written', 'message queue');
/** A majority of a stream's members has the message. Its writer has stored it before, whether or not one is there. */
export const streamCommitted = record('stream_committed', 'message queue');
/** A publisher has stopped waiting for this number of confirms, because of its `confirm_timeout`. */
export const publishesTimedOut = record('publishes_timed_out', 'client messages');
/** The scenario is over after this time. The simulator now closes clients and links, and drains the queues. */
export const teardownBegan = record('teardown_began', 'elapsed');
/**
 * The leader of a quorum queue or stream has begun with these members, or has changed them. `members` and `voters` are
 * space-separated lists. `term` is 0 when the first leader of a new queue begins.
 */
export const membersChanged = record('members_changed', 'queue node type term members voters');
/** The process of a member of a quorum queue or stream has started, or ended. */
export const memberStarted = record('member_started', 'queue node');
export const memberEnded = record('member_ended', 'queue node');
/** The metadata on `node` now names `leader` as the leader of a classic queue. Empty if it names none that leads. */
export const leaderListed = record('leader_listed', 'queue node leader');
/** The link between two nodes is cut in one direction at least, or works again in both. */
export const nodesSeparated = record('nodes_separated', 'node peer');
export const nodesRejoined = record('nodes_rejoined', 'node peer');
/** `closed`: in order and for good. A silent connection counts as `connected` until the client gives it up. */
export type ConnectionPhase = 'connected' | 'blocked' | 'disconnected' | 'closed';
/** The records about connections name only the workload. `node` can be a proxy. */
export const connectionChanged = record(
  'connection_changed',
  'client node state',
  takes<{ state: ConnectionPhase }>(),
);
/** The next lost or refused connection, or channel error, is that of a connection on which a service only publishes. */
export const publishingDisrupted = record('publishing_disrupted', 'workload');
/**
 * A mirror has started, caught up, or learnt of another leader. A node can run an outdated replica beside a new one, so
 * `explains` has the `mirror_added` record of this one.
 */
export const mirrorChanged = record(
  'mirror_changed',
  'queue node explains leader state',
  takes<{ state: 'synchronised' | 'unsynchronised' }>(),
);
/** Precedes the promotion of that mirror, or directly its `replica_ended`. */
export const mirrorEnded = record('mirror_ended', 'queue node explains');
/**
 * All of a consumer's handlers have worked for `elapsed`, and will for `duration` unless a later one says otherwise.
 */
export const handlersOccupied = record('handlers_occupied', 'client elapsed duration');
/** The node lists these peers as partitioned, separated by spaces, until the next list or its stop. */
export const partitionsListed = record('partitions_listed', 'node members');
/**
 * A handler begins to work on a message, or goes on with it. The message has been due for `elapsed`, after a planned
 * `delay`; both are -1 if it has no due time. For `duration`, the consumer had no free handler for it.
 */
export const workStarted = record('work_started', 'client message queue elapsed delay duration');
/** No handler works on the unfinished message any more: it has failed, is frozen, or waits for a failed dependency. */
export const workStopped = record('work_stopped', 'client message queue');
/**
 * Precedes a success whose attempt began `elapsed` ago, and `latency` after the first due time; -1 if there is none.
 */
export const workLate = record('work_late', 'client message queue elapsed latency');
/** A consumer has requeued this message, and the queue holds it back for `duration` (Q4-29). */
export const retryDelayed = record('retry_delayed', 'message queue duration');
/** A client that polls will not ask for a message for `duration`. */
export const pollPlanned = record('poll_planned', 'client duration');
/** An output for `queue`'s message has waited a second or more for its confirm, or for a commit. */
export const outputDelayed = record(
  'output_delayed',
  'workload queue duration',
  takes<{ workload: ClientName }>(),
);
/** A handler module has said that its work on a message takes `duration`, which is longer than any before. */
export const longestTaskBegan = record('longest_task_began', 'workload duration');
/** Follows the `published` record of a handler module's output. Only the run shows where such a message is sent. */
export const outputAddressed = record('output_addressed', 'message exchange key');
/**
 * Follows `waiting_for_tables`. `peers` is a space-separated list of the nodes that the booting node has not met, and
 * that may have newer tables (CLU-12).
 */
export const tablesAwaited = record('tables_awaited', 'node peers');
/** The StatefulSet controller does not create `pods`, a space-separated list, until `node` is ready (KB-2). */
export const podsWithheld = record('pods_withheld', 'node pods');
/** A loser of autoheal starts again without the winner's permission, for which it has waited a minute (PAR-24). */
export const autohealStartOverdue = record('autoheal_start_overdue', 'node');
