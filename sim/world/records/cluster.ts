/**
 * Records about nodes, the connections between them, partitions and the life of queues. Expectations, the report and
 * the logs of a real cluster all use this timeline. The names are those of the result format.
 */
import { record, takes } from './record.ts';
import type { NodeName, PeerName } from './names.ts';
import type { ObservedNodeState } from './observation.ts';
import type { QueueTypeName } from './queue-types.ts';

// --- the VM's connections, as rabbit_node_monitor logs them -----------------------------------------------
/**
 * The reasons why a node loses a peer. `called_anew`: the peer has given up a connection that this node still
 * considered open, and has opened another (NET-11).
 */
export type PeerLoss = 'net_tick_timeout' | 'connection_closed' | 'disconnect' | 'called_anew';
/**
 * A node has lost a peer. `because` is the record of the event that separates the two, as far as the connection shows
 * it: a step of the scenario, or an outage of either node.
 */
export const nodedown = record('nodedown', 'node peer reason because', takes<{ reason: PeerLoss }>());
export const nodeup = record('nodeup', 'node peer');
/** A node has so much unsent data for the peer that processes sending to the peer are suspended. */
export const busyDistPort = record('busy_dist_port', 'node peer');
export const rabbitDown = record('rabbit_down', 'node peer');
export const rabbitUp = record('rabbit_up', 'node peer');

// --- life of a node -----------------------------------------------------------------------------------------
/** The reasons why a node does not serve. `reset`, `joined` and `disk_lost` also empty its disk. */
export type OutageKind =
  | 'killed'
  | 'powered_off'
  | 'stopped'
  | 'app_stopped'
  | 'paused'
  | 'autoheal'
  | 'frozen'
  | 'boot_failed'
  | 'reset'
  | 'joined'
  | 'disk_lost';
/**
 * A node stops serving. Written before its processes end, so that their records can refer to this record. `within` is
 * the outage during which this outage begins. `because` is the record of the cause: a step of the scenario, the loss of
 * a peer, or a partition.
 */
export const outageBegan = record('outage_began', 'node kind within because', takes<{ kind: OutageKind }>());
/** A node loads its own tables at the request of an operator, although other nodes may have newer ones (CLU-14). */
export const forcedBoot = record('forced_boot', 'node because');
/** Node `by` has removed the node from the list of members. */
export const memberForgotten = record('member_forgotten', 'node by rule because');
/** A node's state has changed. `why` is the reason. */
export const nodeState = record('node_state', 'node state why', takes<{ state: ObservedNodeState }>());
export const nodePaused = record('node_paused', 'node');
/** A node that had withheld confirms sends them, because it is connected to enough members again (PAR-40). */
export const confirmsReleased = record('confirms_released', 'node');
/** A channel begins to confirm although its node has no peers left, and is about to pause (PAR-41). */
export const confirmsUnguarded = record('confirms_unguarded', 'node');
export const nodeResumed = record('node_resumed', 'node');
export const nodeStopped = record('node_stopped', 'node');
export const nodeStarted = record('node_started', 'node');
export const nodeKilled = record('node_killed', 'node');
export const waitingForTables = record('waiting_for_tables', 'node retriesLeft');
/** A starting application waits for `global`, which does not reach an agreement with this peer. */
export const waitingForGlobal = record('waiting_for_global', 'node peer');
/**
 * A node finds at its boot that it does not fit its disk or its cluster, by this rule. The boot fails some time later.
 */
export const bootRefused = record('boot_refused', 'node reason rule');
export const bootFailed = record('boot_failed', 'node reason');

// --- partitions ---------------------------------------------------------------------------------------------
/** A node has detected a partition. `because` is the record in which the node lost this peer. */
export const partitionDetected = record('partition_detected', 'node peer because');
export const partialPartitionDetected = record(
  'partial_partition_detected',
  'node peer proxy',
  takes<{ proxy: PeerName }>(),
);
export const intentionalDisconnect = record('intentional_disconnect', 'node peer');
export const autohealRequested = record('autoheal_requested', 'node of');
/** The winner of autoheal has been chosen. `losers` is a space-separated list. */
export const autohealWinner = record('autoheal_winner', 'node winner losers partitions');
export const autohealDenied = record('autoheal_denied', 'node reason');
export const autohealAborted = record('autoheal_aborted', 'node reason');
export const autohealFinished = record('autoheal_finished', 'node');
export const nodeRestarting = record('node_restarting', 'node by', takes<{ by: PeerName }>());

// --- queues -------------------------------------------------------------------------------------------------
export const queueDeclared = record(
  'queue_declared',
  'queue node type durable',
  takes<{ type: QueueTypeName }>(),
);
/** An import of definitions has not created a queue of the file, or not all its bindings. */
export const queueNotImported = record('queue_not_imported', 'queue node rule because');
/** An operator has forced a quorum queue to continue with the member on `node` alone, and with its data. */
export const forcedToOneMember = record('forced_to_one_member', 'queue node because');
/**
 * A stream was restarted while its last writer, on `node`, had stopped and was waiting for the other members. From then
 * on, elections no longer count this writer (S4-20).
 */
export const streamWedged = record('stream_wedged', 'queue node because');
/**
 * A stream was restarted while its replica on `node` was being deleted. The replica copies and votes again, but the
 * writer does not count it for confirms (S4-21).
 */
export const replicaRevived = record('replica_revived', 'queue node because');
/**
 * The next writer of a stream, on `node`, was elected without a majority of the regular members. The vote of a revived
 * replica made up for the missing one.
 */
export const chosenByRevived = record('chosen_by_revived', 'queue node');
/** A channel on `node` has resent publishes to a stream's new writer under other numbers than before (S4-26). */
export const resendRenumbered = record('resend_renumbered', 'queue node');
/** A channel on `node` publishes to the writer of a deleted stream, although its name is in use again (S4-38). */
export const deletedWriterUsed = record('deleted_writer_used', 'queue node');
/**
 * The coordinator has forgotten a channel on `node` that is still open, and tells it of no later change (S4-8). The
 * channel's client runs on `host`.
 */
export const listenerDropped = record('listener_dropped', 'queue node host because');
/** A channel has crashed, because the stream's member on `node` restarted while it read a chunk (S4-35). */
export const streamReaderCrashed = record('stream_reader_crashed', 'queue node because');
/** A queue no longer serves its consumers on `node`, although they still exist and were not cancelled. */
export const consumersLeftOut = record('consumers_left_out', 'queue node rule because');
/** A queue with message priorities from 0 to `highest` was declared. */
export const queuePrioritised = record('queue_prioritised', 'queue node highest');
/** A member that is left of a deleted queue takes part in the new queue of the same name. */
export const formerMemberJoined = record('former_member_joined', 'queue node');
/** A member goes on with other messages than its leader, or a mirror dropped messages that its leader has. */
export const memberWentAstray = record('member_went_astray', 'queue node because');
/** The mirroring process of the replica on `node` crashed, because the ring's members had disagreed (MIR-54). */
export const ringCrashed = record('ring_crashed', 'queue node because');
/**
 * A channel on `node` has sent its open publishes to `leader` again, and will not look for another leader. Written only
 * if the node is partitioned from another member, so that `leader` may be one of the past (QQ-30).
 */
export const leaderAskedOnce = record('leader_asked_once', 'queue node leader because');
/** A member cannot run the state machine of its queue any more, and applies nothing from now on (U-36). */
export const memberOutdated = record('member_outdated', 'queue node');
/** A member has ended because it cannot read a command in its log, and ends so at every start (U-35). */
export const memberBroken = record('member_broken', 'queue node');
/** The reasons for which a queue is deleted. */
export type QueueDeletion =
  | 'deleted'
  | 'auto_delete'
  | 'expired'
  | 'exclusive_owner_down'
  | 'rival_leader'
  | 'node_down'
  | 'node_unreachable'
  | 'node_silent'
  | 'late_removal'
  | 'namesake_died'
  | 'home_away'
  | 'home_reset'
  | 'abandoned'
  | 'forget_cluster_node';
/** A queue was deleted. `because` is the record of the cause, such as the end of its last replica or user. */
export const queueDeleted = record(
  'queue_deleted',
  'queue node why because',
  takes<{ why: QueueDeletion }>(),
);
/** A node is asked to purge or delete a queue. `because` is the record of the reason, such as an operator's step. */
export const purgeRequested = record('purge_requested', 'queue node because');
/** A node has removed bindings of an exchange. `queue` is their destination; empty if that is not a single queue. */
export const bindingRemoved = record('binding_removed', 'exchange queue node because');
/** An exchange is gone although nobody deleted it. `queue`: the one last bound to it, if it was auto-delete. */
export const exchangeLost = record('exchange_lost', 'exchange queue node because');
/** A queue keeps its single active consumer for `duration`, although it has lost the consumer's node (Q4-32). */
export const consumerKept = record('consumer_kept', 'queue node duration because');
/**
 * A replica of a classic queue has ended. `leadership` is the record since which this replica, or its leader, has led
 * the queue. `because` is the outage, or otherwise the latest event of the node.
 */
export const replicaEnded = record('replica_ended', 'queue node kind leadership because');
/**
 * A node erases its stored content of a queue in order to follow `leadership`, which is 0 if the node knows no
 * leadership. `ended` is the record of the cause, as `because` is in other records: the end of the replica there.
 */
export const contentErased = record('content_erased', 'queue node leadership ended');
/**
 * A mirror is about to replace the leader on `node`, whose `leadership` ends. `promote` is the effective
 * `ha-promote-on-failure`. `emptied`: the mirror had emptied itself for a synchronisation that was not finished.
 */
export const leaderLost = record(
  'leader_lost',
  'queue node leadership promote emptied because',
  takes<{ promote: 'always' | 'when-synced' }>(),
);
/** The reason that the old leader of a mirrored queue has given. Quorum queues and streams hold an `election`. */
export type PromotionReason = 'failure' | 'shutdown' | 'policy' | 'election';
/**
 * A replica has become the leader. `because` is the record of the loss of the old leader, or 0 after an election.
 * `listed` contains the nodes whose mirrors were synchronised according to the queue's record at the time of the check
 * (MIR-17). `mirrors` contains the nodes of the new leader's mirrors. Both are space-separated lists, and after an
 * election both have the members to which the new leader is connected.
 */
export const queuePromoted = record(
  'queue_promoted',
  'queue node synchronised messages why because listed mirrors',
  takes<{ why: PromotionReason }>(),
);
/**
 * A dead letter of queue `from` would have come to `queue` a second time without a rejection in between. The message is
 * dropped (BRK-40) or, with `kept`, stays where it died.
 */
export const deadLetterCycle = record('dead_letter_cycle', 'message queue from node kept');
/**
 * A queue was recovered from disk. `ended` is the record of the cause: the end of the replica that had this content.
 * `forced` is the forced boot during which the recovery happens.
 */
export const queueRecovered = record('queue_recovered', 'queue node messages ended forced');
/** A queue is down. `because` is the record of the cause, as in `queueDeleted`. */
export const queueDown = record('queue_down', 'queue node why because');
export const queueUp = record('queue_up', 'queue node');
/** A quorum queue has added or replaced a member by itself. Members changed by a command are in `operator` records. */
export const memberAdded = record('member_added', 'queue node');
export const memberRemoved = record('member_removed', 'queue node');
/**
 * A queue has a new mirror. `by` is the node that reports it, and `leader` is the leader's node according to `by`. In a
 * split brain, two leaders each have their own mirrors, and one leader removes mirrors that the other keeps.
 */
export const mirrorAdded = record('mirror_added', 'queue node by leader');
export const mirrorRemoved = record('mirror_removed', 'queue node why by leader');
export const mirrorSynchronised = record('mirror_synchronised', 'queue node by leader');
/** The metadata store has a new leader (K-9). */
export const metadataLeader = record('metadata_leader', 'node term');
/**
 * A node finds no queue for a publish although other nodes do, because the node is partitioned from their changes
 * (K-32). `because` is the record of the event that separates the nodes.
 */
export const metadataOutOfReach = record('metadata_out_of_reach', 'node because');
/** An exchange was deleted, and a hash ring keeps its bucket (B4-18). */
export const staleBucketLeft = record('stale_bucket_left', 'exchange because');
/** A hash ring led to this deleted exchange (B4-18). The next record is that of the unroutable message. */
export const staleBucketHit = record('stale_bucket_hit', 'node exchange');
/**
 * A node gives up metadata that it had already used, because other members of its store continued from another history
 * (K-19). `because` is the step in which a member was removed from its group by force.
 */
export const metadataOverruled = record('metadata_overruled', 'node because');
/** A follower of a quorum queue was stopped while its node keeps running. `because` is the step that stopped it. */
export const memberStopped = record('member_stopped', 'queue node because');
/** The leader of a quorum queue has heard of a follower for the first time. */
export const followerOnline = record('follower_online', 'queue node leader');
export const syncStarted = record('sync_started', 'queue node messages because');
/** The synchronisation waits until the memory alarm `because` clears (MIR-56). */
export const syncSuspended = record('sync_suspended', 'queue node because');
/** The leader begins to pause between batches, to keep to its throughput limit (MIR-57). */
export const syncThrottled = record('sync_throttled', 'queue node because');
/** The leader of a priority queue crashes, because its synchronisation is interrupted (MIR-58). */
export const syncCrashed = record('sync_crashed', 'queue node because');
/** A promoted mirror applies the limits of a policy that has changed since the mirror started (MIR-55). */
export const formerPolicyApplied = record('former_policy_applied', 'queue node because');
/** The leader of a quorum queue finds that its settings lag behind the policy (QQ-45). */
export const missedPolicyApplied = record('missed_policy_applied', 'queue node because');
export const syncFinished = record('sync_finished', 'queue node');
export const syncCancelled = record('sync_cancelled', 'queue node why');
/** The depth of a queue according to its leader, after a change and at most ten times a second. */
export const queueDepth = record('queue_depth', 'queue node ready unacknowledged');

// --- clients, operator, experiment --------------------------------------------------------------------------
export const connectionOpened = record('connection_opened', 'workload node');
export const connectionLost = record('connection_lost', 'workload node code text client because');
/** A broker refuses a request and closes its channel. `queue` is the queue that it cannot use, or empty. */
export const requestRefused = record('request_refused', 'node queue code because');
export const channelClosed = record('channel_closed', 'workload node code text because');
/**
 * A broker has closed a connection or channel because the client was silent, or held a delivery, for too long. `rule`
 * is the rule's index in the registry. `because` is the record of the event that kept the client silent, as far as the
 * connection shows it.
 */
export const clientGivenUp = record('client_given_up', 'node rule because');
export const consumerStarted = record('consumer_started', 'workload queue node');
/**
 * The leader of a queue has learnt that a consumer is gone, or a consumer is frozen until the end of the run. `because`
 * is the record of the cause.
 */
export const consumerLost = record('consumer_lost', 'queue node because');
export const consumerCancelled = record('consumer_cancelled', 'workload queue because');
export const connectionBlocked = record('connection_blocked', 'workload node because');
export const connectionUnblocked = record('connection_unblocked', 'workload node');
/**
 * `because` is the step that used up the resource or changed its limit, or else the `alarm_cause`. It is 0 if the
 * configured limit is too strict for the machine.
 */
export const alarmSet = record('alarm_set', 'node resource because');
export const alarmCleared = record('alarm_cleared', 'node resource');
export const operator = record('operator', 'command on exit output', takes<{ on: NodeName }>());
export const amqpReply = record('amqp_reply', 'method node code text');
/**
 * A row of `chaos` has begun or ended. The labels are texts for people: the fault, and its end. The second label is
 * empty if the fault was over at once.
 */
export const faultBegan = record('fault_began', 'fault label');
export const faultEnded = record('fault_ended', 'fault label');
/**
 * The line of the step that begins next, negative if a nemesis drew the step. It is only announced, so that the layout
 * of the file does not change the hash.
 */
export const stepLocated = record('step_located', 'line');
export type ExperimentPhase = 'workload' | 'settle' | 'drain' | 'end';
/** The run has entered a phase. */
export const phase = record('phase', 'phase', takes<{ phase: ExperimentPhase }>());
/** A firewall from host `subject` to `on` has forgotten an idle connection. `because`: a fault that silenced it. */
export const connectionForgotten = record(
  'connection_forgotten',
  'subject on because',
  takes<{ subject: string; on: string }>(),
);
/** The cleanup after a lost node has broken a binding that was made again since its queue's deletion (CLU-37). */
export const bindingCleanedUp = record('binding_cleaned_up', 'node queue because');
/** Node cleanup has found `peer` unreachable and unknown to peer discovery, and tries to remove it. */
export const cleanupBegan = record('cleanup_began', 'node peer because');
