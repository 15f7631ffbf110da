/** MIR: classic mirrored queues. */
export const mir = `
MIR-1 What makes a queue mirrored
  Mirroring is enabled by the "ha-mode" key of a queue's effective policy, for durable and transient queues alike, but never for exclusive ones. Queue arguments cannot enable it.
  rabbit_mirror_queue_misc:is_mirrored/1, rabbit_mirror_queue_misc:validate_policy/1
MIR-2 "ha-mode: all"
  Every running node other than the leader's gets a mirror, including nodes that join later.
  rabbit_mirror_queue_mode_all:suggested_queue_nodes/5
MIR-3 "ha-mode: exactly"
  A queue gets N - 1 mirrors if enough nodes are running. Existing mirrors are kept, oldest first, and additional ones are placed at random.
  rabbit_mirror_queue_mode_exactly:suggested_queue_nodes/5
MIR-4 "ha-mode: nodes"
  Mirrors are placed on the listed nodes that are running. A leader on an unlisted node stays until one of those mirrors is synchronised, and then hands over to it.
  rabbit_mirror_queue_mode_nodes:suggested_queue_nodes/5
MIR-5 What is never mirrored
  Exclusive queues, quorum queues and streams are never mirrored, whatever policy matches.
  rabbit_mirror_queue_misc:suggested_queue_nodes/3
MIR-6 What the queue record holds
  The queue record lists the leader, the mirrors from oldest to youngest, the synchronised mirrors, the ring members, and the nodes that the queue could be recovered from. Only the leader and those nodes are stored on disk.
  amqqueue record, rabbit_mirror_queue_misc:store_updated_slaves/1, rabbit_mirror_queue_misc:update_recoverable/2
MIR-7 Where a new leader is placed
  The locator is taken from the queue arguments, the policy or the configuration. It picks the declaring node, a random eligible node, or the node with the fewest leaders. The mirroring mode can override that choice.
  rabbit_queue_master_location_misc:get_location/1, rabbit_classic_queue:declare/2
MIR-8 Each replica gets the publish directly
  For every publish, the channel looks up the queue and sends a direct copy to the leader and to each listed mirror. A mirror that is added later gets no direct copy.
  rabbit_classic_queue:deliver/2, rabbit_classic_queue:qpids/3
MIR-9 Declaring a queue waits for its mirrors
  The mirrors of a new queue start, empty and synchronised, before the broker sends declare-ok. An unreachable node among them therefore delays the declaration until its failure is detected.
  rabbit_mirror_queue_master:init_with_existing_bq/3, rabbit_mirror_queue_slave:go/2
MIR-10 What the leader broadcasts
  The leader broadcasts every change to the queue's contents as an instruction for the mirrors to replay: publish, direct delivery, discard, drop, ack, requeue, depth and sender death.
  rabbit_mirror_queue_master, rabbit_mirror_queue_slave:process_instruction/2
MIR-11 Ring copies overtake direct copies
  A mirror with a backlog processes all ring instructions first. Its confirms are therefore delayed, and it may be promoted while direct copies from channels are still waiting.
  rabbit_mirror_queue_slave:prioritise_cast/3, rabbit_mirror_queue_slave:prioritise_call/4
MIR-12 How broadcasts travel around the ring
  A broadcast is sent when the sender's multicast member is idle, or after at most 25 ms. Each member forwards it to its right-hand neighbour, and it is discarded after a second lap. All members receive a sender's broadcasts in the same order.
  gm:internal_broadcast/3, gm:flush_broadcast_buffer/1, gm:calculate_activity/5
MIR-13 Joining the ring
  A new member joins the ring to the right of a random live member, and receives that member's pending broadcasts. Only then is it added to the queue record.
  gm:join_group/4, gm:handle_call/3 (add_on_right)
MIR-14 Membership changes spread with ring traffic
  A ring member is monitored only by its two neighbours. The other members learn that it has died from the next ring message that carries a newer view.
  gm:handle_cast/2, rabbit_mirror_queue_slave:handle_call/3 (gm_deaths), rabbit_mirror_queue_coordinator:handle_pre_hibernate/1
MIR-15 Handling a neighbour's death takes 100 ms
  When a ring member dies, each neighbour waits 100 ms, records the death in a transaction and connects to a new neighbour. The right-hand neighbour completes the dead member's broadcasts before any replica is notified.
  gm:handle_info/2, gm:record_dead_member_in_group/5, gm:maybe_erase_aliases/2, gm:prioritise_info/3
MIR-16 The oldest surviving mirror is promoted
  Each replica decides independently, in a transaction. The new leader is the first replica in the queue record whose ring member is alive, and only that replica updates the record.
  rabbit_mirror_queue_misc:remove_from_queue/3
MIR-17 "ha-promote-on-failure: when-synced"
  The mirror that is next in line refuses promotion if no synchronised mirror is listed. If any is listed, even a dead one, an unsynchronised mirror promotes itself.
  rabbit_mirror_queue_misc:remove_from_queue/3, rabbit_mirror_queue_slave:handle_call/3 | observed
MIR-18 The oldest mirror is promoted, not the most complete
  By default, the oldest mirror takes over, whether or not it is synchronised and however few messages it holds. Messages that it never received are lost.
  rabbit_mirror_queue_misc:promote_slave/1
MIR-19 Replacement mirrors start empty
  The replica that records a failure starts any mirrors that the policy now calls for. They start unsynchronised, on other nodes, so a node that comes back may find that it has been replaced.
  rabbit_mirror_queue_misc:slaves_to_start_on_failure/2, rabbit_mirror_queue_coordinator:handle_cast/2
MIR-20 Without an eligible mirror, the queue is unavailable
  If no mirror can be promoted, the queue record keeps pointing to the dead leader. The queue comes back when the leader's node restarts and recovers it from disk.
  rabbit_classic_queue:is_recoverable/1
MIR-21 A graceful shutdown can also stop the mirrors
  If no synchronised mirror is listed and the policy is not "always", a leader that shuts down also stops and clears all its mirrors. No messages are lost, but the queue is unavailable until the leader returns. In every other case, the oldest mirror is promoted.
  rabbit_mirror_queue_master:terminate/2, rabbit_mirror_queue_misc:stop_all_slaves/5
MIR-22 Deleting a queue and dropping a replica
  Deleting a queue stops every mirror and removes its records. Dropping a replica only stops that replica and deletes its local data. If the leader is dropped, a mirror is promoted as usual.
  rabbit_mirror_queue_master:delete_and_terminate/2, rabbit_mirror_queue_misc:drop_mirror/2
MIR-23 A mirror always starts empty
  A new mirror erases whatever an earlier mirror or leader left on that node's disk, and joins as the youngest mirror, with no messages.
  rabbit_queue_index:start/2, rabbit_mirror_queue_slave:handle_go/1
MIR-24 Which mirrors a booting node starts
  A booting node evaluates each queue's policy against the current replicas and itself, and starts a mirror if the policy calls for one. If its mirror has been replaced in the meantime, the replacement stays.
  rabbit_mirror_queue_misc:on_vhost_up/1
MIR-25 A policy change adds mirrors before dropping any
  After a policy change, the leader starts the missing mirrors and then drops the surplus ones. A leader that the policy no longer allows stays until a mirror is synchronised, and then hands over.
  rabbit_amqqueue_process:update_mirroring/2, rabbit_mirror_queue_misc:update_mirrors/1, rabbit_mirror_queue_misc:maybe_drop_master_after_sync/1
MIR-26 Stale processes stop themselves
  Three kinds of process stop themselves: a mirror that is no longer listed, a ring member that is unknown to the group, and a leader whose record names another leader. Without a synchronised mirror, that leader deletes the ring (MIR-21), which stops its rival too. It does so 15 s later if its check had to back off (CLU-28) until a new mirror was listed. If the leader's node is back before a mirror has been promoted, it may resume as leader from its disk.
  rabbit_mirror_queue_slave:handle_cast/2, rabbit_mirror_queue_slave:init_it/4, rabbit_mirror_queue_coordinator:handle_cast/2, rabbit_mirror_queue_misc:remove_from_queue/3, rabbit_mirror_queue_misc:stop_all_slaves/5 | read?
MIR-27 A mirror synchronises as the queue drains
  A mirror tracks how many of the leader's messages it is missing. That number falls as old messages leave the queue. At zero the mirror is synchronised, and it stays so until it restarts.
  rabbit_mirror_queue_slave:set_delta/2, rabbit_mirror_queue_slave:update_delta/2
MIR-28 Eager synchronisation blocks the queue
  Eager synchronisation is started by a command or by an automatic sync policy. The leader stops serving clients while unsynchronised mirrors discard their contents and receive the whole queue, in batches of up to 4,096 messages. A mirror that removes a dead one requests a synchronisation before its transaction commits. If the leader still reaches the removed mirror, it waits for an answer that never comes.
  rabbit_mirror_queue_sync, rabbit_mirror_queue_master:sync_mirrors/3, rabbit_mirror_queue_misc:remove_from_queue/3
MIR-29 An interrupted synchronisation leaves empty mirrors
  If synchronisation is interrupted, the mirrors discard the messages they received and lose track of how many they are missing. If the leader died, the promoted mirror is empty.
  rabbit_mirror_queue_sync:slave_sync_loop/2, rabbit_mirror_queue_slave:handle_cast/2 (sync_start) | read?
MIR-30 When a publish is confirmed
  A publish is confirmed once every replica that existed at routing time has either confirmed it or exited normally, and at least one has confirmed it. If no replica confirms it, or one crashes, it is nacked.
  rabbit_classic_queue:handle_event/2, rabbit_classic_queue:settle_seq_nos/4, rabbit_confirms
MIR-31 When a replica confirms
  A leader confirms a publish when it processes it. A mirror confirms once it has both the direct copy and the ring copy. A persistent message in a durable queue must also be on the replica's disk, which takes up to 25 ms on a mirror and 200 ms on a leader.
  rabbit_mirror_queue_slave:send_or_record_confirm/4, rabbit_mirror_queue_slave:confirm_messages/2, rabbit_amqqueue_process:send_or_record_confirm/2
MIR-32 Normal exits and crashes
  A channel treats a replica's graceful shutdown or lost connection as a normal exit. A leader that exits normally is considered deleted, and its outstanding publishes are confirmed.
  rabbit_misc:is_abnormal_exit/1, rabbit_classic_queue:handle_event/2, rabbit_channel:handle_info/2
MIR-33 What a promoted mirror does first
  A promoted mirror requeues unacknowledged messages, announces its depth, keeps confirms that await a disk write, and appends direct copies with no ring copy. It starts without consumers.
  rabbit_mirror_queue_slave:promote_me/2, rabbit_mirror_queue_master:promote_backing_queue_state/8, rabbit_amqqueue_process:init_with_backing_queue_state/7
MIR-34 After a promotion, every message is flagged as redelivered
  Mirrors store messages as if they had already been delivered. After a promotion, the whole backlog is therefore flagged as redelivered, including messages that no consumer has seen.
  rabbit_mirror_queue_slave:process_instruction/2 (publish), BRK-24
MIR-35 How a mirror matches the two copies
  A mirror compares a ring copy only with the oldest unmatched direct copy from the same channel. If they differ, it assumes that the channel never sent it a direct copy of that message.
  rabbit_mirror_queue_slave:publish_or_discard/4, rabbit_mirror_queue_slave:maybe_enqueue_message/2
MIR-36 A dead channel is forgotten only when the leader agrees
  A mirror discards a channel's unmatched direct copies only once both it and the leader have seen the channel die. Until then, it asks the leader every 20 s.
  rabbit_mirror_queue_slave:maybe_forget_sender/3, rabbit_mirror_queue_slave:confirm_sender_death/1
MIR-37 A promotion can lose a confirm
  A promoted mirror that had only the ring copy discards the late direct copy as a duplicate, and never confirms it. The message is safe, but the publisher waits indefinitely.
  rabbit_amqqueue_process:maybe_deliver_or_enqueue/3, rabbit_mirror_queue_master:is_duplicate/2 | read?
MIR-38 One unmatched copy blocks a channel's confirms
  A direct copy whose ring copy never arrives prevents all later copies from being matched, so the mirror stops confirming for that channel. If it is promoted, it enqueues the channel's messages a second time.
  rabbit_mirror_queue_slave:publish_or_discard/4, rabbit_amqqueue_process:send_reject_publish/3 | observed
MIR-39 A late ack can remove the wrong message
  After a failover, late acks carry the old leader's sequence numbers, which match only on mirrors that are as old as the queue. On a younger mirror, such an ack either has no effect or removes a different message.
  rabbit_channel:settle_acks/2, rabbit_classic_queue:settle/4, rabbit_queue_consumers:subtract_acks/3, rabbit_variable_queue:ack/2 | read?
MIR-40 A lost consumer's messages are requeued immediately
  When the leader sees a consumer's channel die or its node go down, it requeues the unacknowledged messages in their original positions and delivers them to other consumers.
  rabbit_amqqueue_process:handle_ch_down/2
MIR-41 Deliveries and acks in flight during a failover
  After a failover, the new leader redelivers all unacknowledged messages. It also redelivers an acknowledged message if the broadcast of the ack had not reached the next ring member.
  MIR-53, MIR-33
MIR-42 With automatic acknowledgements, mirrors drop a message on delivery
  With automatic acknowledgements, the mirrors drop a message as soon as the leader delivers it, so any failure loses the messages in flight.
  rabbit_amqqueue_process:attempt_delivery/4
MIR-43 Channels resubscribe automatically
  When a leader dies, the channel resubscribes its consumers, and is blocked until there is a new leader. It does not resubscribe consumers that asked to be cancelled on failover.
  rabbit_channel:handle_consuming_queue_down_or_eol/2, rabbit_channel:queue_down_consumer_action/2 | read?
MIR-44 Consumer cancel notifications
  The broker notifies a client that its consumer was cancelled, if the client supports this. A consumer is cancelled when its queue is deleted or lost and, on request, when the queue fails over.
  rabbit_channel:cancel_consumer/3
MIR-45 Operations wait up to a minute for a leader
  While the leader is down, declare, consume, get and purge are retried every 30 ms, up to 2,000 times, and then fail with 404.
  rabbit_amqqueue:with/4, rabbit_amqqueue:retry_wait/4
MIR-46 Deleting a leaderless queue
  Deleting a queue that has no leader blocks while there is a mirror that could be promoted. Otherwise, the records are removed and the messages are abandoned.
  rabbit_classic_queue:wait_for_promoted_or_stopped/1, rabbit_classic_queue:delete/4
MIR-47 An unresponsive replica blocks publishers
  A channel has credit for 400 messages per replica, and a publish to a mirror costs double. A publisher is blocked 200 to 600 publishes after a mirror stops responding, and 400 to 800 publishes after the leader does.
  credit_flow:send/1, rabbit_classic_queue:deliver/2
MIR-48 Split-brain
  Every side of a partition that has a replica gets its own leader. Both leaders deliver the shared backlog, and the two queues are never merged.
  MIR-16 on each side
MIR-49 Restarting after a full cluster shutdown
  After a full shutdown, the node of the recorded leader has to start first. A mirror's node that boots without it erases its copy, unless "forget_cluster_node --offline" was run beforehand.
  rabbit_queue_index:start/2, rabbit_amqqueue:forget_node_for_queue/3
MIR-50 A crashed queue process is restarted
  A crashed queue process restarts as an empty mirror if there is a leader elsewhere, and as the leader if no other replica is alive. After five crashes in 10 s, it is no longer restarted.
  rabbit_prequeue:init/2, rabbit_amqqueue_sup:start_link/2
MIR-51 Leaders do not move back
  A node that comes back hosts no leaders until a rebalance or a policy moves them. If leadership moves to an unsynchronised mirror, the backlog is lost.
  rabbit_mirror_queue_misc:transfer_leadership/2, rabbit_mirror_queue_misc:migrate_leadership_to_existing_replica/2 | read?
MIR-52 How long a failover takes
  A leader that is killed or shut down gracefully is replaced within about half a second. An unreachable leader is replaced once its failure is detected. If no mirror can be promoted, the queue is unavailable until the leader's node is back.
  NET-3, MIR-15, MIR-43 | inferred?
MIR-53 Surviving mirrors hold the same prefix
  Broadcasts that had reached the dead leader's right-hand neighbour reach every survivor before the death is announced. The rest reach none of them.
  gm:handle_msg/2 (catchup), gm:find_prefix_common_suffix/2
MIR-55 A promoted mirror first applies the policy that it started with
  A mirror ignores policy changes. When it is promoted, it enforces the length limit of its old policy by dropping from the head, whatever "overflow" says, and expires messages with the old dead-letter settings. Only then does it read the current policy.
  rabbit_mirror_queue_slave:promote_me/2, rabbit_amqqueue_process:init_with_backing_queue_state/7, rabbit_amqqueue_process:process_args_policy/1 | observed
MIR-56 Synchronisation waits during a memory alarm
  No batch is sent while any node has a memory alarm. The mirrors have already discarded their contents, and the leader stays blocked, so its consumers cannot free any memory. Disk alarms have no such effect.
  rabbit_mirror_queue_sync:syncer_check_resources/3, rabbit_mirror_queue_sync:wait_for_resources/2 | observed
MIR-57 A throttled synchronisation sleeps in long pauses
  With "mirroring_sync_max_throughput", the leader sends at full speed for 50 ms, and then sleeps until its average is within the limit. A cancellation or a shutdown waits for the end of that pause. After 10 min, a shutdown kills the leader.
  rabbit_mirror_queue_sync:maybe_throttle_sync_throughput/3, rabbit_mirror_queue_sync:master_send_receive/5 | observed
MIR-58 Interrupting the synchronisation of a priority queue crashes its leader
  The leader reads one priority after the other. If a cancellation, a shutdown or the loss of all receiving mirrors stops it while a lower priority still has messages, it crashes. "ha-promote-on-shutdown" then does not apply.
  rabbit_priority_queue:fold/3, rabbit_mirror_queue_sync:append_to_acc/4 | observed
MIR-59 From 3.12 on, a promotion requeues on every mirror
  The new leader tells the remaining mirrors which unacknowledged messages it has requeued. In earlier releases they still count these as delivered, and can crash and restart empty when the leader drops one.
  rabbit_mirror_queue_master:promote_backing_queue_state/8 | observed
MIR-60 A change of mirrors restarts the queue TTL
  Whenever a mirror is added, synchronised or removed, the leader applies its policy again. The time of "x-expires" then starts anew.
  rabbit_mirror_queue_misc:store_updated_slaves/1, rabbit_amqqueue_process:init_exp/2 | observed
MIR-61 A leader does not survive being treated as a mirror
  A promoted mirror that still has the old leader's request to synchronise in its mailbox deletes the queue. A leader crashes on any other instruction from the ring, and if the metadata lists it as a mirror that may not be promoted.
  rabbit_amqqueue_process:handle_cast/2 (sync_start), rabbit_amqqueue_process:terminate/2, rabbit_mirror_queue_coordinator:handle_cast/2 | read?
`;
