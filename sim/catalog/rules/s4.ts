/** S4: streams. */
export const s4 = `
S4-1 A stream is an append-only log
  One member of a stream is the writer, and the others replicate from it. Messages are identified by offset, and every consumer can read all of them. Neither reading nor acknowledging removes a message.
  osiris_writer:handle_batch/2
S4-2 A confirm means that a majority has the message in memory
  Stream members never wait for an fsync. A VM crash loses nothing, but a power failure loses the writes in the page cache, up to 30 s worth.
  osiris_writer:agreed_commit/1, osiris_log:write/5
S4-3 Unconfirmed publishes are resent to the next writer
  A channel numbers its publishes, and the writer discards any whose number is not higher than the last from that channel. Without confirms, the channel keeps nothing to resend.
  rabbit_stream_queue:deliver0/4, rabbit_stream_queue:resend_all/1, osiris_writer:is_duplicate/4 | observed
S4-4 256 unconfirmed publishes block a connection
  A channel with 256 unconfirmed publishes to a stream blocks its entire connection, including acknowledgements, until some are confirmed.
  rabbit_stream_queue:deliver0/4
S4-5 The stream coordinator monitors and replaces the writer
  When the writer exits or its node becomes unreachable, the coordinator tells all members to stop. Once a majority has stopped, the member with the most complete log becomes the writer for a new epoch.
  rabbit_stream_coordinator:update_stream0/3, rabbit_stream_coordinator:select_leader/2 | observed
S4-6 An unresponsive node stalls a stream until the net tick times out
  The coordinator monitors members only through distribution connections. It replaces a killed writer within a second, but an unresponsive one only after 1 to 1.25 times "net_ticktime".
  rabbit_stream_coordinator:update_stream0/3 (down) | observed
S4-7 A partitioned writer loses its unreplicated messages
  A partitioned writer keeps accepting publishes but confirms none. When it rejoins as a replica of the next writer, it truncates its log to the part that they have in common.
  osiris_log:init_acceptor/3, osiris_log:truncate_to/4 | observed
S4-8 Channels on a briefly disconnected node are forgotten
  The coordinator notifies channels when the writer or their local replica moves. When it loses a node, it permanently forgets that node's channels. They then publish to a former writer, or wait on a replica that has stopped, without any error.
  rabbit_stream_coordinator:apply/3 (down), rabbit_stream_queue:handle_event/3 | observed
S4-9 What AMQP 0-9-1 clients can do with a stream
  A stream consumer needs a prefetch limit, manual acknowledgements and a running replica on its own node. Any ack, nack or reject only grants credit for one more message. "basic.get" and "queue.purge" close the connection.
  rabbit_stream_queue:consume/3, rabbit_stream_queue:settle/5, rabbit_stream_queue:capabilities/0 | observed
S4-10 A consumer chooses its starting offset
  "x-stream-offset" is "first", "last" (the start of the last chunk), "next" (the default: new messages only), an age, or an offset. If that offset has been deleted, the consumer starts from the oldest remaining message. If it has not been reached yet, the consumer receives nothing until it is.
  rabbit_stream_queue:parse_offset_arg/1, osiris_log:init_offset_reader/2 | observed
S4-11 The broker does not track consumer offsets
  Each message carries its offset in the "x-stream-offset" header. To resume where it left off, an application has to store the offset itself, together with its results.
  rabbit_stream_queue:entry_to_msg/6
S4-12 Consumers read committed messages and survive a failover
  A consumer reads from the replica on its own node. When that replica restarts, the channel is notified and resumes from the next chunk, without gaps or duplicates. A consumer in the middle of a chunk can lose its connection instead (S4-35).
  rabbit_stream_queue:handle_event/3 (stream_local_member_change) | observed
S4-15 Retention deletes whole segments
  A stream applies its size and age limits when it starts a new segment, and always keeps the last one. A consumer whose next segment has been deleted skips to the oldest remaining message.
  osiris_log:evaluate_retention/2
S4-16 Declaring, deleting or moving a stream needs quorum
  Both the coordinator and the metadata store must agree to a change. Adding a replica, removing one or moving the writer starts a new epoch, which briefly pauses writes.
  rabbit_stream_coordinator:new_stream/2, rabbit_stream_coordinator:restart_stream/2, rabbit_stream_coordinator:add_replica/2
S4-17 The writer starts on the declaring node
  A stream has a replica on every node unless it is declared with fewer. From RabbitMQ 3.12 on, a node that enters maintenance mode transfers coordinator leadership, but its writers only move when it stops.
  rabbit_queue_location:select_leader_and_followers/2, rabbit_stream_queue:drain/1
S4-18 A stream in the minority cannot commit
  In the minority, the writer accepts publishes but confirms none. Consumers there receive only the messages that were already committed.
  osiris_writer:agreed_commit/1 | observed
S4-19 Stream message counts lag, and consumers are not counted
  Redeclaring a stream reports the message count from the metrics on the writer's node. It is up to 5 s old, and zero if that node is unreachable.
  rabbit_stream_queue:stat/1, rabbit_osiris_metrics:handle_info/2
S4-20 Restarting a stream that has lost quorum breaks it
  Suppose the last writer has stopped and is waiting for a majority to stop too. Restarting the stream, or adding or removing a replica, marks that writer to be stopped again. That never happens, so it no longer counts in any election. A single command is enough, because the node that runs it retries after 30 s.
  rabbit_stream_coordinator:evaluate_stream/3, rabbit_stream_coordinator:update_stream0/3 | observed
S4-21 A restart revives a replica that is being deleted
  A replica whose node is down is deleted when the node returns. Restarting the stream in the meantime marks all members, including that one, to be stopped and started. It then replicates and votes again, but the writer does not count it for confirms.
  rabbit_stream_coordinator:update_stream0/3 (restart_stream)
`;
