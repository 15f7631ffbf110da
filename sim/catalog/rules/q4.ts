/** Q4: quorum queues of 4.3. What they do as in 3.10 the chapter QQ says. */
export const q4 = `
Q4-3 Continuous membership reconciliation
  With "quorum_queue.continuous_membership_reconciliation.enabled", a node checks the membership of the queues that it leads, every hour and shortly after the cluster, its queues or its policies change. A queue below its target size grows by one member at a time. "auto_remove" removes members whose nodes have left the cluster. A member that is only down is not replaced.
  rabbit_quorum_queue_periodic_membership_reconciliation:reconciliate_quorum_members/5
Q4-4 A new member catches up before it votes
  A new member does not count towards quorum or stand for election until it has every entry that was in the log when it joined. The leader then promotes it to voter.
  rabbit_quorum_queue:do_add_member/4, ra_server:maybe_promote_peer/3
Q4-6 A confirm means that a majority of voters has the message on disk
  The leader processes publishes in batches of 16, after acks and requeues. It confirms a publish when it applies it, which is after a majority of voters have synced it.
  ra_server_proc:leader/3, ra_log_wal | read | replaces QQ-4
Q4-8 After a connection reset, the leader is no longer monitored
  A follower can lose its connection to the leader and hear from it again before starting an election. From then on, it is not notified if that leader stops responding. If the leader's host then loses power, only the net tick triggers an election.
  ra_server_proc:follower_leader_change/2, aten_detector:handle_cast/2 | observed
Q4-12 Leadership transfer
  A leader only transfers leadership to a voter, and from 4.3 on only to one that it has sent its entire log to. In maintenance mode, a node stops its leaders, and from 4.2 on waits for the other members to elect new ones. If none takes over, the queue stays stopped after the node is revived, until the application is restarted.
  ra_server:handle_leader/2 (transfer_leadership), rabbit_quorum_queue:drain/1
Q4-13 A node learns the leader from its local member
  From 3.12.5 on, a channel asks the queue's member on its own node for the current leader. The metadata record is updated on the leader's next tick, if it can be written at all.
  rabbit_quorum_queue:find_leader/1, rabbit_quorum_queue:repair_leader_record/2
Q4-16 A channel resends when the leader prompts it
  A channel resends its pending commands when a leader announces itself, which it does after being elected and whenever it sees the channel's node reconnect. From 4.1.5 on, there is no resend timer. Before 4.3, a channel that only consumes is not prompted on a reconnect: if more than 32 of its acknowledgements were lost, it withholds all later ones.
  rabbit_fifo:apply_/3, rabbit_fifo_client:resend_all_pending/1 | read | replaces QQ-12 QQ-13
Q4-19 What a length limit counts, and what it drops
  A length limit counts ready, requeued and delayed messages and those awaiting dead-lettering, but not unacknowledged ones. A full queue drops the message that it would deliver next, which is the one with the highest priority.
  rabbit_fifo:evaluate_limit0/4, rabbit_fifo:is_over_limit/1 | observed | replaces QQ-15
Q4-20 Messages expire at the head of each priority
  The first message of each priority, and the first requeued message, expire on time whether or not there is a consumer. An expired message behind one with a longer TTL has to wait.
  rabbit_fifo:expire_batch/3, rabbit_fifo:timer_effect/2 | observed
Q4-25 Quorum queues have strict priorities
  A quorum queue has 32 priorities, and delivers a message only when none with a higher priority is waiting. The default priority is 4, and priorities above 31 are treated as 31.
  rabbit_fifo_pq:in/3, rabbit_fifo:msg_priority/1 | observed
Q4-26 Requeued messages come first
  A quorum queue delivers requeued messages before any that were never delivered, regardless of priority, with or without a delivery limit.
  rabbit_fifo:return_one/8, rabbit_fifo:take_next_msg/1 | observed | replaces QQ-23
Q4-27 Deliveries and failed deliveries are counted separately
  Any previous delivery sets the redelivered flag. Only a reject with requeue or a client going away counts as a failed delivery; a nack, a timeout or a node failure does not.
  rabbit_fifo:incr_msg_headers/3, rabbit_channel:handle_method/3 | observed | replaces QQ-22
Q4-28 The default delivery limit is 20
  A message that fails more often than the delivery limit allows is dead-lettered or dropped. The default limit is 20. It can be set by argument or policy, where the lower value wins, and -1 disables it.
  rabbit_fifo:return_one/8, rabbit_quorum_queue:resolve_delivery_limit/2 | observed | replaces QQ-24
Q4-29 Delayed retry
  With delayed retry, a requeued message waits for a time that grows with its failure count, up to a maximum. It then takes its place among the other requeued messages.
  rabbit_fifo:should_delay0/4, rabbit_fifo:calculate_ready_at/4 | observed
Q4-30 Quorum queues enforce the consumer timeout
  Each delivery has its own deadline, 30 min by default. When it passes, the queue redelivers the message to another consumer and cancels the slow one. If the client does not support cancel notifications, its channel is closed.
  rabbit_fifo:apply_/3, rabbit_channel:handle_queue_actions/2 | observed | replaces BRK-35
Q4-31 A timed-out consumer can resume
  A timed-out consumer receives nothing until it has settled every message that the queue took back from it. The queue then resumes delivering to its consumer tag, unless the last settlement was a requeue: that does not put the consumer back in line.
  rabbit_fifo:maybe_untimeout/2, rabbit_channel:handle_queue_actions/2 | observed
Q4-32 Consumers on an unreachable node keep their messages for a minute
  Consumers on an unreachable node get no new messages. If the node is back within a minute, they carry on. Otherwise, their messages go to other consumers, without counting as failed deliveries.
  rabbit_fifo:apply_/3 | observed | replaces QQ-20
Q4-33 A consumer that is reported down twice gets stuck
  A new leader reports an unreachable node again, and the state machine mishandles the second report. The consumer and its messages stay stuck, even after the one-minute timeout and after the node is back.
  rabbit_fifo:update_consumer_status/2 | observed
Q4-34 A single active consumer is chosen by priority
  A consumer with a higher priority takes over once the active consumer has no unacknowledged messages. An active consumer on an unreachable node stays active for a minute.
  rabbit_fifo:activate_next_consumer/2, rabbit_fifo:active_consumer/1 | observed | replaces BRK-38
Q4-38 A purge also removes delayed and dead-lettered messages
  Only unacknowledged messages survive a purge. All others are deleted, including those waiting for a retry or for dead-lettering.
  rabbit_quorum_queue:delete/4, rabbit_fifo:purge/1
Q4-40 A deleted queue can come back
  Members identify each other only by queue name and node. If a member is partitioned while its queue is deleted and redeclared, it joins the new queue with its old log, and may overwrite the new contents with the old.
  ra_server:process_pre_vote/3, rabbit_quorum_queue:force_delete_queue/1 | observed
`;
