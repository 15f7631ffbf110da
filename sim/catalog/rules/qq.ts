/** QQ: quorum queues. */
export const qq = `
QQ-1 Requirements for quorum queues
  A quorum queue must be durable, non-exclusive and explicitly named. It does not support mirroring policies, priorities, global QoS prefetch or lazy mode. It persists every message.
  rabbit_quorum_queue:capabilities/0, rabbit_quorum_queue:declare/2
QQ-2 Membership is set at declaration
  The locator places the leader, and the followers go to the running nodes with the fewest replicas. After that, membership changes only on command, one member at a time. A silent node delays the declaration: by 10 s from 3.12 on, by another second from 4.1 on, and then until it is declared down. If that takes a further minute, the declaration fails.
  rabbit_queue_location:select_leader_and_followers/2, rabbit_quorum_queue:add_member/4
QQ-3 A quorum queue needs a majority
  A quorum queue can commit only while a majority of its members are reachable. Without quorum, publishes are not confirmed, nothing is delivered, and operations time out.
  ra_server:agreed_commit/1, rabbit_quorum_queue:delete/4
QQ-4 A confirm means that a majority has the message on disk
  The leader confirms a publish when it applies it, which is after a majority of members have synced it to disk.
  ra_log_wal, ra_server:handle_leader/2, rabbit_fifo:apply_enqueue/5
QQ-5 What triggers an election
  An election starts within 100 ms of the leader process dying, within 600 ms of a lost connection, and 5 to 6 s after the leader is suspected. The pre-vote phase stops stale or mistaken members from disrupting the others.
  ra_server_proc:election_timeout_action/2, ra_server_proc:handle_process_down/4
QQ-6 How long a failover takes
  A killed leader is replaced within a second. An unreachable leader is replaced after the next failure detector poll plus the long election timeout, 5 to 11 s in total.
  aten_detector:handle_info/2, aten_detect:failure_prob_at/2, ra_server_proc:follower/3 | read?
QQ-7 A leader in the minority cannot commit
  A leader in the minority remains leader and keeps appending commands, but cannot commit them. Those entries are overwritten when it sees a newer term.
  ra_server:handle_leader/2
QQ-8 Partition handling strategies do not apply to quorum queues
  Whatever the strategy, a quorum queue is available only on the side that has a majority of its members. Pausing or restarting a node just stops the members on it.
  no reference from rabbit_node_monitor
QQ-9 Raft never blocks on a connection
  Raft drops any message that it cannot send immediately, and fills the gap on the next round or tick.
  ra_server_proc:send_rpc/3, ra_server:make_rpcs/1
QQ-10 The first publish registers the channel
  Without quorum, a channel's first publish to a quorum queue waits up to 65 s for a leader. It is then nacked without having been sent. The channel asks the members in their order at its first use of the queue, so it waits for a silent former leader even if it knows the new one. Before 3.12.5, the channel first calls the node of the recorded leader: it waits while that node is silent, and nacks while it is down.
  rabbit_fifo_client:enqueue/3
QQ-11 Enqueues have sequence numbers
  A quorum queue accepts only the next sequence number from each channel: it ignores duplicates and rejects gaps. A channel that resends commands therefore cannot duplicate or reorder messages.
  rabbit_fifo:maybe_enqueue/7, rabbit_fifo_client:seq_applied/2
QQ-12 When pending commands are resent
  A channel resends its pending commands when the leader changes, when it is redirected to another leader, or when a 10 s timer fires. The timer only starts once 32 commands are pending, and 4.1.5 removes it. From 4.0.6 on, an answer from another leader also makes the channel resend.
  rabbit_fifo_client:handle_ra_event/3, rabbit_fifo_client:set_timer/1
QQ-13 Confirms can get stuck
  Commands can be lost between a channel and the leader without a leader change. The channel does not resend them while fewer than 32 are pending, and they hold up all later commands. Before 4.1.5, a channel without confirms forgets each publish that is held up, so the queue ignores all that this channel publishes from then on.
  rabbit_fifo_client:seq_applied/2, rabbit_fifo:maybe_enqueue/7 | observed
QQ-14 32 pending commands block a channel
  With 32 commands to a queue outstanding, the channel buffers its acks until the queue catches up, and loses them if it closes. If a publish exceeded the limit, the channel also stops reading from its client.
  rabbit_fifo_client:enqueue/3, rabbit_fifo_client:settle/3
QQ-15 Length limits can be exceeded slightly
  A full quorum queue either drops messages from its head or tells channels to reject publishes. Either way, it may accept a few messages beyond the limit.
  rabbit_fifo:evaluate_limit/5, rabbit_fifo:drop_head/2
QQ-16 Internal publishes are not retried
  Dead-lettered messages and other internal publishes are sent once, to one member. They are lost if that member is unreachable or does not know the leader.
  rabbit_fifo_client:untracked_enqueue/2
QQ-17 Deliveries have per-consumer sequence numbers
  A channel requests any deliveries that it missed, and ignores duplicates. A replica on the channel's own node delivers in place of the leader, once it may vote.
  rabbit_fifo:delivery_effect/3, rabbit_fifo_client:handle_delivery/3
QQ-18 An ack takes effect when it is committed
  Acks are commands in the Raft log. The channel resends a lost ack when the leader changes.
  rabbit_fifo_client:settle/3, rabbit_fifo:apply/3
QQ-19 Consumers survive a leader change
  Every member knows which consumer holds which message, so a new leader does not redeliver or flag any of them.
  rabbit_fifo:state_enter/2
QQ-20 A consumer on an unreachable node is suspected
  When the leader's VM loses the connection to a consumer's node, that consumer's messages are redelivered to others with an incremented delivery count. The consumer is reactivated as soon as its node is back. Until the net tick detects the failure, the queue keeps delivering to it.
  rabbit_fifo:apply/3 (down, nodeup), rabbit_fifo:suspected_pids_for/2
QQ-21 Late acks from a suspected consumer are ignored
  By the time a suspected consumer acknowledges a message, it has already gone to another consumer, so it is processed twice.
  rabbit_fifo:apply/3 (settle of unknown id)
QQ-22 Delivery count and redelivered flag
  A message is flagged as redelivered once it has been requeued, and a header records how many times that has happened.
  rabbit_fifo_client:transform_msgs/3
QQ-23 Where a requeued message goes
  A nack with requeue moves the message to the back of the queue if there is no delivery limit. With a limit, or when a consumer is lost, it goes to the front.
  rabbit_fifo:handle_aux/6 (return), rabbit_fifo:apply/3 (requeue, return)
QQ-24 The delivery limit drops messages
  A message that is requeued more often than the delivery limit allows is dead-lettered, or dropped if there is no dead-letter exchange. Losing the consumer's node counts as a requeue.
  rabbit_fifo:return_one/6
QQ-25 At-most-once and at-least-once dead-lettering
  By default, a quorum queue publishes a dead-lettered message once and forgets it. With at-least-once, it keeps the message, which counts towards its limits, until all target queues have confirmed it. A worker on the leader's node publishes it, and retries after 3 min.
  rabbit_fifo_dlx, rabbit_fifo_dlx_worker, rabbit_quorum_queue:dlh/5
QQ-26 Prefetch and consumer order
  Each consumer of a quorum queue has its own prefetch limit, 2,000 if none is set. Consumers are served by priority, and then by how long they have been waiting.
  rabbit_quorum_queue:consume/3, rabbit_fifo:checkout/4
QQ-27 Restarts never lose confirmed messages
  A restarted member replays its snapshot and log and catches up with the leader, even if all members were killed. The leader sends a snapshot only to a connected node, and waits at least 5 s before another attempt.
  ra_log:init/1, rabbit_quorum_queue:recover/2, ra_server_proc:handle_effect/5
QQ-28 An unresponsive queue reports zero messages
  Message counts come from a query with a 250 ms timeout. If it fails, the counts are reported as 0.
  rabbit_quorum_queue:stat/1
QQ-29 A former leader applies uncommitted entries
  Up to RabbitMQ 4.0, a follower checks its log only against the entries in the leader's message. A former leader can have additional entries beyond those. It applies them too, up to the new leader's commit index, and reports them all as replicated. From then on, its replica diverges from the others.
  ra_server:handle_follower/2, ra_server:evaluate_commit_index_follower/2
QQ-30 A channel looks up the leader only once
  Before RabbitMQ 4.1.5, a channel with 32 unconfirmed publishes waits 10 s, resends them to whichever leader it finds, and never looks again. If the channel is partitioned together with the old leader, that leader accepts the publishes, steps down when the partition heals, and never replies. All later messages on the channel are stuck behind them indefinitely.
  rabbit_fifo_client:handle_ra_event/4 (timeout), rabbit_fifo_client:enqueue/4 | observed
QQ-31 A channel's exit overtakes its publishes
  A leader buffers publishes and writes them in batches. Up to RabbitMQ 3.12, it writes a channel's exit immediately, ahead of that buffer. The queue then forgets the channel, finds its remaining publishes out of sequence, and drops them. How often this happens, and to how many messages, depends on scheduling and is not calibrated.
  ra_server:handle_down/5, rabbit_fifo:handle_down/3, rabbit_fifo:maybe_enqueue/7; ra pull request 396 | observed
QQ-44 What renews the TTL of a quorum queue
  The time of x-expires starts again at a basic.get, when a consumer has left and settled its last message, and when the node of a channel is lost. Before 4.3, a policy change also renews it, and with a single active consumer only the loss of that consumer's node does. Publishes, elections and standbys that leave do not.
  rabbit_fifo:apply/3 (down), rabbit_fifo:update_config/2, rabbit_fifo:update_or_remove_con/4 | observed
QQ-45 A quorum queue without a leader misses a policy
  A changed policy is sent once, to the recorded leader. From 4.0.4 on, a leader also compares its settings with the policy every 5 s, and applies what it has missed. From 4.1.5 through 4.2, it overlooks a change of the delivery limit alone.
  rabbit_quorum_queue:policy_changed/1, rabbit_quorum_queue:maybe_apply_policies/2 | observed
QQ-46 From 4.1 on, a new leader checks the queue's TTL at once
  If x-expires ran out while the queue had no quorum, the next leader deletes the queue, although consumers are waiting to subscribe. Earlier releases give them 5 s.
  ra_server_proc:candidate/3, rabbit_fifo:tick/2 | observed
QQ-47 A crash repeats the last dead letters
  A member saves its position in the log through a write cache. A kill loses up to 3 s of it, and a power failure up to 35 s. If the member is then elected without having followed another leader, it applies those entries again, and repeats their at-most-once dead letters.
  ra_server:persist_last_applied/1, ra_log_meta:handle_batch/2, dets:update_cache/2 | observed
QQ-48 A lost node takes the messages of a former single active consumer too
  Before 4.3, a single active consumer on an unreachable node loses its messages even if it was cancelled, or outranked by a higher priority. An outranked one becomes a standby, unless its last message exceeds the delivery limit: then the queue forgets the consumer.
  rabbit_fifo:apply/3 (down) | observed
QQ-49 A change of the members can outlive its command
  A change waits 5 s for a leader at each member, or 20 s from 3.13.2 on unless it comes from add_member. It can still succeed later. From 3.13.4 on, the leader corrects the members in the queue's record every 5 s.
  rabbit_quorum_queue:add_member/4, rabbit_quorum_queue:delete_member/2, rabbit_quorum_queue:repair_amqqueue_nodes/1
QQ-50 A cancel that finds no leader closes the connection
  A channel crashes if no leader answers its basic.cancel, or if its request for missed deliveries fails, as it does from 3.10.9 on for a consumer that is no longer active. The connection closes with error 541, so other queues requeue what it held too. From 4.0 on, a cancel first sends the acks that the channel has buffered.
  rabbit_channel:handle_method/3 (basic.cancel), rabbit_fifo_client:cancel_checkout/3, rabbit_fifo_client:get_missing_deliveries/4 | observed
QQ-51 A dead-letter worker outlasts a lost quorum
  A worker that cannot register within 5 min crashes, and is started again. From 3.11 on, a worker that registers ends its predecessor.
  rabbit_fifo_dlx_sup:init/1, rabbit_fifo_dlx:apply/4
QQ-52 From 4.2.5 on, a deletion begins with the bindings
  A quorum queue loses its bindings before its members are deleted. If the metadata store has no majority, the deletion fails there, and the members keep their messages.
  rabbit_quorum_queue:delete/4
QQ-53 A leader resumes after a failed transfer
  If the chosen member does not take over, the leader goes on after 30 s. It announces itself, so channels resend their pending commands. It monitors them again, and so requeues the messages of those that closed meanwhile. It also restarts its timer for expired messages.
  ra_server_proc:leader/3 (enter), rabbit_fifo:state_enter/2
QQ-54 Forgetting a node delivers nothing by itself
  The leader requeues the messages of consumers on a node that was removed from the cluster. It delivers them only with the next publish, ack or other command.
  rabbit_fifo:apply/3 (purge_nodes)
QQ-55 A channel registers with one queue at a time
  A publish goes to its quorum queues in turn. While the channel waits to register with an unavailable one, it handles nothing else, so its later messages do not reach the healthy queues either. Up to 32 queues are served in the order of their names: ascending from 3.13 on, and descending before.
  rabbit_quorum_queue:deliver/3, rabbit_queue_type:deliver0/4, rabbit_exchange:route/3 | observed
QQ-56 An empty queue takes its snapshot early
  From 4.0.8 to 4.2, a member takes a snapshot whenever its queue is empty, and more than 32 entries and 1 s have passed since the last one. The first needs a log of more than 64 entries. A member that returns from a partition then gets that snapshot. Without one, it replays what it missed, and repeats old deliveries to the consumers on its node.
  rabbit_fifo:do_checkpoints/5, ra_log:should_snapshot/3, ra_log:promote_checkpoint/2 | observed
QQ-57 Commands wait during a transfer of leadership
  From 3.13.2 on, a leader keeps the commands that arrive while it waits for its successor. It then forwards them, or appends them if the transfer has failed. Earlier releases drop them, which loses at-most-once dead letters.
  ra_server_proc:await_condition/3, ra_server_proc:follower/3 | observed
QQ-58 A rebalance waits for each new leader
  A rebalance moves one queue at a time, and can choose a node that is down. It waits 5 s for the new leader, 30 s in 4.2, and 60 s from 4.3 on. So the queues of failed transfers stall together before 4.2, and then one after the other.
  rabbit_quorum_queue:transfer_leadership/2, rabbit_amqqueue:maybe_migrate/3 | observed
QQ-59 The quorum-critical checks count members that lead or follow
  A member does not count while it is stopped, as on a drained node, is in an election, or waits for entries. One that may not vote yet only counts on the node that is checked.
  rabbit_quorum_queue:filter_quorum_critical/3, rabbit_quorum_queue:all_replica_states/0 | observed
QQ-60 Deleting a member waits for a silent node
  The call has no timeout, so it lasts until the node answers or is declared down. Meanwhile a deleted queue keeps its record, and a channel's first publish to it waits too.
  ra_server_sup_sup:delete_server/2, rabbit_quorum_queue:force_delete_queue/1 | observed
QQ-61 A former leader can ignore its snapshot
  A member whose last entries conflict with the leader's only accepts a snapshot that ends beyond them. It ignores an earlier one, and the leader waits 120 s for the answer. Until then the member applies nothing, so the consumers on its node receive nothing, although the queue assigns messages to them.
  ra_server:follower_catchup_cond/3, ra_server_proc:send_snapshots/8 | observed
QQ-62 Quorum queues of 3.8 and 3.9 lack some settings
  Quorum queues gained "overflow" and "expires" in 3.8.10, and "message-ttl" and "queue-leader-locator" in 3.10. Before that, a policy with such a key does not apply to them at all, and a declaration with one of the first three is refused. An argument that the release does not know has no effect.
  rabbit_quorum_queue:is_policy_applicable/2 and check_invalid_arguments/2 of 3.8.9, rabbit_quorum_queue:capabilities/0 of 3.9.29
`;
