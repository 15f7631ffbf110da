/** MEM and DSK: what takes memory and disk on a node, when the alarms come, and whether they clear. */
export const resources = `
MEM-1 The memory alarm compares resident memory with the watermark
  Once a second, a node compares its resident memory (RSS) with "vm_memory_high_watermark". The alarm clears at the same line at which it is raised. The default is 0.4 of the total memory up to 3.13, and 0.6 from 4.0.
  vm_memory_monitor:internal_update/1 | observed
MEM-2 A node does not know the limit of its container
  The total memory is that of the machine, unless "total_memory_available_override_value" is set. The cluster operator sets it to the pod's limit less a fifth, but subtracts 2 GiB at most.
  vm_memory_monitor:get_total_memory/0
MEM-3 Resident memory exceeds the live data, and falls late
  The runtime keeps freed memory segments for reuse, so a growing queue takes several times its live data. On 3.10, 100,000 classic messages of 100 B added 535 MB.
  erts_alloc, with the flags of the rabbitmq-server script | observed
MEM-4 Every entry of the open WAL is also in memory
  All quorum queues of a node share one write-ahead log. It is rolled over at "raft.wal_max_size_bytes" (512 MiB), and from 4.0 also at 500,000 entries. Its entries are then copied to segments, and their memory is freed after the copy. A backlog therefore makes a saw-tooth.
  ra_log_wal:roll_over/1, ra_log_segment_writer:handle_cast/2 | observed
MEM-5 The first WAL after a boot has a random size
  The first WAL is rolled over between half and all of its maximum size. Later ones reach the full size.
  ra_log_wal:roll_over/1 | observed
MEM-6 The next WAL fills while the last one is copied
  Memory peaks at one WAL plus everything that arrives during its copy to segments.
  ra_log_segment_writer:handle_cast/2 | observed
MEM-7 A memory alarm forces a WAL roll-over, at most every 20 s
  A memory alarm rolls the WAL over, so it usually clears within seconds. An alarm that begins within 20 s of the last forced roll-over does not, and nothing tries again later.
  rabbit_quorum_memory_manager:handle_event/2 | observed
MEM-8 From 4.1, consuming frees the memory of the WAL
  From 4.1, a snapshot also drops the consumed entries from the WAL's tables. Earlier versions keep them until the roll-over, even if the queues are empty.
  ra_mt:set_first/2, rabbit_fifo:do_checkpoints/5 | observed
MEM-9 Every waiting message of a quorum queue takes memory on every member
  A waiting message has an index entry of 140 to 210 B of resident memory. This has no bound, and a WAL roll-over does not free it.
  rabbit_fifo:apply/3 | observed
MEM-10 Quorum queues share the bodies of a fanout only on the publisher's node
  Other nodes receive one copy for each queue. A follower can therefore run out of memory first, although it has no clients.
  ra_server:make_pipelined_rpc_effects/2 | observed
MEM-11 A boot needs about twice the WAL that it finds
  A booting node reads its WAL into memory before it copies it to segments. Blocking publishers does not help, so an OOM kill can repeat at every boot.
  ra_log_wal:recover_wal/2 | observed
MEM-12 From 4.1, a body can keep a whole network read alive
  A body in the WAL's tables refers to the buffer in which it was received. Bursts of 50 kB took 1.36 times their size.
  rabbit_reader:mainloop/4 | inferred
MEM-13 From 3.12, a classic backlog takes almost no memory
  A classic queue keeps at most 2,048 ready messages in memory, as lazy queues did before. A body in the shared message store takes 200 B of index.
  rabbit_variable_queue:publish/5 | observed
MEM-14 Up to 3.11, a classic queue keeps its messages in memory until it pages them out
  Unless it is lazy, a classic queue starts to page out a few seconds after memory passes "vm_memory_high_watermark_paging_ratio" of the watermark. Fast publishers can raise an alarm first. A disk alarm stops paging.
  rabbit_memory_monitor:internal_update/1, rabbit_variable_queue:reduce_memory_use/1 | observed
MEM-15 Unacknowledged messages of a classic queue stay in memory
  This also holds for lazy queues and for 4.x, so a consumer without a prefetch limit brings a backlog into memory. The exception is a large body that was read back from the shared message store.
  rabbit_variable_queue:record_pending_ack/2 | observed
MEM-16 The backlog of a stream takes no resident memory
  A stream writes its messages to files and leaves caching to the operating system.
  osiris_log:write/2 | observed
MEM-17 A mirror is synchronised in batches of 4,096 messages, whatever their size
  A batch takes 1.5 times its size on the leader's node, and more than twice its size on the mirror's.
  rabbit_mirror_queue_sync:master_go/8 | observed
DSK-1 The disk alarm is raised when free space is below the limit
  "disk_free_limit" is 50 MB by default, and 2 GB with the cluster operator. The monitor checks every 0.1 to 10 s, more often near the limit.
  rabbit_disk_monitor:interval/1
DSK-2 Classic queues store a small message once per queue, and a large one once per node
  A body below 4,096 B is stored with the index of each queue. A larger one goes to the message store, which the queues of a virtual host share.
  rabbit_variable_queue:determine_persist_to/3 | observed
DSK-3 Classic queues release disk space file by file
  A file of the message store has 16 MiB. The file that is being written stays, even after the queues are drained.
  rabbit_msg_store:maybe_compact/1 | observed
DSK-4 A quorum queue stores each message on every member
  A message is written to the WAL and later to a segment, once for each queue. A fanout to ten queues takes ten times the space.
  ra_log:append/2 | observed
DSK-5 The WAL also holds consumed messages
  Only a roll-over or a restart removes the WAL, so empty queues can leave up to 512 MiB on disk. A disk alarm forces no roll-over.
  ra_log_wal:roll_over/1 | observed
DSK-6 A WAL and its segments both exist during the copy
  The disk needs up to one WAL more than the backlog. Blocking publishers does not stop the copy.
  ra_log_segment_writer:handle_cast/2 | observed
DSK-7 Segments are deleted from the old end, after a snapshot
  Snapshots lie far apart in a long queue, so space returns in large steps. Before 4.3, one unacknowledged message keeps all later segments. From 4.0.0 to 4.0.7, even an empty queue waits for 8,192 log entries, whatever their size. From 4.0.8, it waits for 32 entries (QQ-56) or 128 MB.
  ra_log:update_release_cursor/5, rabbit_fifo:smallest_raft_index/1, rabbit_fifo:do_checkpoints/5 | observed
DSK-8 A stream deletes whole segments
  Retention only removes complete segments, so a stream can exceed "max-length-bytes" by one segment.
  osiris_log:evaluate_retention/2 | observed
`;
