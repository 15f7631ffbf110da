/** C4: classic queues, deprecated features and limits of 4.3. */
export const c4 = `
C4-1 A classic queue has one replica, on its home node
  A classic queue's process stays on the node where it was declared. Clients can use it through any node, and acknowledgements are forwarded to that process.
  rabbit_classic_queue:capabilities/0 | read | replaces MIR-8 MIR-39
C4-2 The home node
  A classic queue is placed on the node of the declaring connection, unless the locator asks for the node with the fewest queues. Nodes in maintenance mode are skipped.
  rabbit_queue_location:select_leader_and_followers/2 | observed | replaces MIR-7
C4-4 A confirm means written, not synced to disk
  A classic queue confirms a persistent message once it has passed it to the operating system, which it does as soon as it is idle or after 200 ms. Confirms never wait for an fsync.
  rabbit_variable_queue:sync/1, rabbit_classic_queue_store_v2:sync/1 | observed | replaces BRK-22
C4-5 What survives a shutdown, a kill and a power failure
  A clean shutdown preserves all persistent messages. Killing the VM loses whatever is still buffered: up to 4,096 messages published without confirms, however old, and up to 2,048 acknowledgements. A power failure also loses the writes in the page cache, about 30 s worth.
  rabbit_classic_queue_index_v2:maybe_flush_buffer/2, rabbit_classic_queue_store_v2:maybe_flush_buffer/1 | observed | replaces BRK-23 BRK-25
C4-6 Crash recovery flags every message
  After an unclean shutdown, a queue recovers the messages that were written and flags them all as redelivered. After a clean shutdown, it resumes unchanged.
  rabbit_classic_queue_index_v2:recover/4 | observed | replaces BRK-26
C4-7 Each message has its own redelivered flag
  A message is flagged as redelivered if it was requeued, or was in the queue during crash recovery. After a clean shutdown it stays only if a delivery had failed (BRK-68). Before RabbitMQ 4.3, a watermark still stands in for these flags (BRK-24).
  rabbit_variable_queue:set_deliver_flag/2 | observed | replaces BRK-24
C4-8 Operations on a queue whose node is down
  If the queue's node was shut down gracefully, declare, consume and get fail immediately. If it was killed or is unresponsive, the channel blocks and retries every 30 ms, up to 2,000 times. The operation succeeds if the node comes back in that time.
  rabbit_amqqueue:with/4, rabbit_amqqueue:retry_wait/4 | observed | replaces MIR-45
C4-9 Publishes to a queue whose node is down are nacked
  The broker still routes to a classic queue whose node is down. With confirms, the publish is nacked, even if other queues accepted the message. Without confirms, it is silently dropped.
  rabbit_classic_queue:handle_event/3 | observed | replaces MIR-30 MIR-32
C4-10 Exclusive queue names stay locked while their node is down
  When a client's node fails, the other nodes return 405 for its exclusive queue, even to the same client, until the node is back or forgotten. After a graceful shutdown, the name is released immediately.
  rabbit_amqqueue:check_exclusive_access/3 | observed
C4-11 Consumers are cancelled when the home node goes down
  When a classic queue's node is declared down, its consumers are cancelled. Clients are notified once, and have to resubscribe themselves.
  rabbit_channel:handle_consuming_queue_down_or_eol/2 | observed | replaces MIR-43 MIR-44
C4-12 The queues of a killed node are not listed
  "list_queues" shows the classic queues of a gracefully stopped node as down. Those of a killed node do not appear at all until it is back.
  rabbit_amqqueue:list_down/2 | observed
C4-13 A queue can be deleted while its node is down
  Deleting a queue removes its records immediately, even while its node is down, and the node erases its data on the next boot. For "if-empty", such a queue counts as not empty.
  rabbit_classic_queue:delete/4, rabbit_classic_queue_index_v2:start/2 | observed | replaces MIR-46
C4-14 A queue record can exist without a process
  Deleting a queue without quorum removes its messages but leaves its record. A declaration that times out stops the queue process, but its record may still be written. From then on, publishes are nacked and all other operations time out after a minute, until the queue is deleted again or its node restarts.
  rabbit_amqqueue_process:terminate_delete/4 | observed
C4-15 A slow or unresponsive home node throttles publishers
  A channel has 400 credits per queue that it publishes to, topped up 200 at a time. This applies until the queue process is declared dead.
  credit_flow, rabbit_classic_queue:deliver/3 | read | replaces MIR-47
C4-20 The default queue type
  A queue that is declared without a type gets its virtual host's default, or "default_queue_type". Exclusive, transient and auto-delete queues cannot use that type, and silently remain classic. The declaration fails if the default type does not support its arguments.
  rabbit_amqqueue:augment_declare_args/5 | observed
C4-21 Deprecated features are denied
  The broker closes the connection with 541 if a client declares a transient non-exclusive queue or uses "x-queue-master-locator", unless the configuration permits the feature. The Debian packages permit the former.
  rabbit_deprecated_features:is_permitted/1 | observed
C4-22 Mirroring policies are rejected
  The broker rejects a new policy with an "ha-" key. Such a policy from before the upgrade is kept, but has no effect.
  rabbit_policy:validation/3 | observed
C4-23 An import silently skips invalid queues
  A definitions import skips any queue that the broker rejects, and still reports success.
  rabbit_definitions:add_queue_int/3 | observed
C4-24 Classic queue storage version 1 is removed
  "x-queue-version: 1" is rejected with 406, and a node does not start with version 1 as its default. "x-queue-mode" is still accepted but has no effect.
  rabbit_amqqueue:check_queue_version/2 | observed
C4-26 Other limits
  The number of queues and the number of exchanges can each be limited cluster-wide. The maximum message size is 16 MiB by default. Clients that request frames smaller than 8 KiB are refused. The memory high watermark is 0.6.
  rabbit_queue_type:check_cluster_queue_limit/1, rabbit_exchange:check_exchange_limits/1
C4-27 Deleting a stopped queue needs its node's VM
  A queue whose node was shut down gracefully is deleted by a call to that node, which ignores "if-empty" and "if-unused". This works after "stop_app". If the VM is gone, the channel crashes, the connection is closed with 541, and the queue stays.
  rabbit_amqqueue:with/4, rabbit_classic_queue:delete_crashed/2 | observed
`;
