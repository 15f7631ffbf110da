/** What streams do differently in some releases. */
export const streamsByRelease = `
S4-26 Before 4.0, a channel resends under the wrong numbers
  A channel resends its unconfirmed publishes to a new writer under their confirm numbers, instead of the stream's sequence numbers. Confirm numbers run ahead by one for each message that the channel has published elsewhere. The writer then takes that many later publishes for duplicates, and confirms them without storing them. The resent messages can be stored twice, and may never be confirmed.
  rabbit_stream_queue:resend_all/1, osiris_writer:is_duplicate/4; rabbitmq-server pull request 12236 | observed
S4-27 From 3.13 on, forgetting a node removes its stream replicas
  This holds for both metadata stores. In earlier releases, the forgotten node remains a member of its streams and counts towards their majorities.
  ForgetClusterNodeCommand.run/2, rabbit_stream_queue:delete_all_replicas/1 | observed
S4-28 Before 3.12.5, only a running node's replica can be deleted
  "delete_replica" fails for a node that is down or has left the cluster, so a stream cannot get rid of the replica of a node that is lost for good.
  rabbit_stream_queue:delete_replica/3, rabbit_stream_coordinator:phase_delete_member/3 | observed
S4-29 Before 3.11.4, the quorum checks ignore streams
  "check_if_node_is_quorum_critical" and "await_online_quorum_plus_one" succeed although a stream would lose its majority. The stream coordinator is checked from 3.11.6 on.
  rabbit_upgrade_preparation:list_with_minimum_quorum_for_cli/0, endangered_critical_components/0 | observed
S4-30 Before 3.12, an operator cannot move a stream's writer
  There is no "restart_stream", and "rebalance" skips streams. Among replicas with equally long logs, the node whose name sorts first becomes the writer.
  rabbit_stream_coordinator:select_leader/2, rabbit_amqqueue:filter_per_type/2 | observed
S4-31 From 4.0 on, deleting a replica cancels consumers
  When a running replica other than the writer is deleted, the coordinator cancels the stream's consumers on every node. Consumers that read from a deleted writer, or in earlier releases from any deleted replica, receive nothing more and get no error.
  rabbit_stream_coordinator:eval_listener/4, rabbit_stream_queue:handle_event/3 | observed
S4-32 From 3.11.4 on, a stream's election can pause for 5 s
  If the coordinator hears that a replica is down before it hears that of the writer, it restarts the replica, which finds no writer and exits. If it exits before the coordinator asks whether it has started, the coordinator sleeps for 5 s, and the replica takes no part in an election meanwhile. This is most likely when the writer's node also led the coordinator.
  osiris_replica:start/2, rabbit_stream_coordinator:phase_start_replica/3, maybe_sleep/1 | observed
S4-33 From 3.13 on, a stream command first tries the node whose name sorts first
  Commands try the coordinator's members in the order of their names, even those that are known to be down. While the first node is unreachable, each command waits until an attempt to connect has failed, for up to 7 s. A channel sends one command before it first uses a stream, and another for each consumer.
  rabbit_stream_coordinator:process_command/2, locally_known_members/0 | observed
S4-34 A consumer finishes a segment that retention has deleted
  A consumer keeps its segment file open, and reads it to the end. Only then, or when its replica restarts, does it skip to the oldest remaining segment.
  osiris_log:read_header0/1 | observed
S4-35 From 4.0 on, a failover crashes a consumer in the middle of a chunk
  A consumer that reaches its prefetch limit can stop within a chunk. When the local replica restarts, as it does at every leader change, the channel closes the segment file and later tries to read the rest of the chunk from it. The channel crashes, which closes the connection with 541. From 4.2 on, a consumer reads 4 KiB ahead, so smaller chunks are not affected.
  rabbit_stream_queue:handle_event/3 (stream_local_member_change), osiris_log:iterator_next/1 | observed
S4-36 A later policy does not change a stream's segment size
  A running replica only takes new size and age limits from a policy. Before 3.13, it takes the new segment size when it restarts. From 3.13 on, a stream keeps the size with which it was declared.
  rabbit_stream_coordinator:update_config/2, osiris_log:update_retention/2 | observed
S4-37 From 3.11.4 on, a stream checks its age limit every hour
  While a replica with "max-age" has several segments, each retention check schedules another one an hour later. An idle stream therefore shrinks to its last segment.
  osiris_retention:schedule/3
S4-38 A channel keeps publishing to a deleted stream's writer
  A channel knows a stream by name, and hears of its deletion only when every replica is deleted, which waits for nodes that are down. Until then, publishes for a new stream of that name go to the old writer. The channel then confirms them all. Before 3.11.22 and 3.12.4, it finds the new writer in the queue's record.
  rabbit_queue_type:get_ctx_with/3, rabbit_stream_coordinator:inform_listeners_eol/2 | observed
`;
