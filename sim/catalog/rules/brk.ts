/** BRK: routing, queues, consumers, confirms, limits and alarms on one side of a cluster. */
export const brk = `
BRK-1 The default exchange
  The default exchange routes to every queue by its name. These bindings cannot be changed.
  rabbit_exchange:route/2, rabbit_binding
BRK-2 Direct and fanout exchanges
  A direct exchange routes to the bindings whose key equals the routing key. A fanout exchange routes to all of its bindings.
  rabbit_exchange_type_direct:route/2, rabbit_exchange_type_fanout:route/2
BRK-3 Topic exchanges
  A topic routing key is a list of words separated by dots. In a binding, "*" matches one word and "#" matches zero or more. All other words must match exactly.
  rabbit_exchange_type_topic:split_topic_key/1, rabbit_exchange_type_topic:trie_match/2
BRK-4 Headers exchanges
  A headers exchange compares the binding arguments with the message headers, and requires either all or any of them to match. Arguments that start with "x-" are only compared in the with-x modes.
  rabbit_exchange_type_headers:route/2, rabbit_exchange_type_headers:headers_match/2
BRK-5 A message is routed to each queue at most once
  Routing visits each bound exchange once and collects each destination once, so several matching bindings still produce one copy.
  rabbit_exchange:route1/3
BRK-6 Alternate exchanges
  A message that an exchange cannot route goes to its alternate exchange, and so on down the chain. The default exchange has no alternate exchange.
  rabbit_exchange:process_alternate/2
BRK-7 Sender-selected distribution
  The CC and BCC headers add routing keys. BCC is removed before delivery.
  rabbit_basic:header_routes/1, rabbit_exchange:route/2
BRK-8 Publishing to a missing exchange
  Publishing to an exchange that does not exist closes the channel asynchronously with 404. Earlier publishes are unaffected, and later ones are ignored.
  rabbit_channel:handle_method/3 (publish)
BRK-9 Unroutable mandatory messages are returned
  If routing finds no queue record, the broker returns a mandatory message with code 312 and then confirms it. A queue whose process is dead still counts as a match.
  rabbit_channel:process_routing_mandatory/4
BRK-10 Unroutable messages are confirmed
  A message that matches no queue is confirmed immediately, and silently dropped unless it is mandatory.
  rabbit_channel:process_routing_confirm/5
BRK-11 Routing reads local tables
  All nodes on the same side of a partition have the same routing tables. A binding between a durable source and a durable destination is durable. Any other binding lasts as long as both ends exist.
  rabbit_router:match_routing_key/2
BRK-12 Declarations
  Redeclaring with equivalent properties has no effect; otherwise the channel is closed with 406. A passive declaration of an unknown queue fails with 404.
  rabbit_amqqueue:assert_equivalence/5, rabbit_channel:handle_method/6
BRK-13 Durable and transient queues
  The definition of a durable queue is stored on disk. A transient queue is lost when its node stops or is declared down.
  rabbit_amqqueue:declare/6, CLU-7
BRK-14 A durable queue whose only node is down
  Shortly after a durable queue's only node is declared down, the other nodes stop routing to it. Publishes are confirmed and dropped, and other operations fail with a 404 that names the node. The queue cannot be redeclared or deleted until the node is back.
  rabbit_amqqueue:on_node_down/1, rabbit_amqqueue:not_found_or_absent/1, rabbit_amqqueue:absent/2
BRK-15 A transient queue whose node is down
  When the node of a transient queue goes down, the other nodes delete the queue, and clients can redeclare it immediately. If the node was only partitioned, then with "ignore" two queues of that name exist after the network heals.
  rabbit_amqqueue:on_node_down/1
BRK-16 Exclusive queues
  An exclusive queue belongs to one connection, is hosted on that connection's node, and is deleted when the connection closes. Until the broker detects that the connection is lost, other connections get 405.
  rabbit_amqqueue:check_exclusive_access/2, rabbit_classic_queue:declare/2
BRK-17 Auto-delete and expiry
  An auto-delete queue is deleted when its last consumer goes away, and a queue with a TTL after it has been unused for that long. Neither a publish nor the end of a publishing channel counts as use. Their messages are deleted with them.
  rabbit_amqqueue_process:should_auto_delete/1, rabbit_amqqueue_process:ensure_expiry_timer/1
BRK-18 Clients can connect to any node
  Every node serves every queue on its side of a partition, at the cost of an extra hop when the leader is on another node.
  rabbit_classic_queue:deliver/2
BRK-19 Which messages are persistent
  A message survives a restart only if it was published as persistent and its queue is durable.
  rabbit_basic:is_message_persistent/1, rabbit_variable_queue:publish/6
BRK-20 Where messages are stored
  Messages smaller than 4,096 bytes are embedded in the queue index. Larger ones go to a message store that the node's queues share.
  rabbit_variable_queue:determine_persist_to/4
BRK-21 Transient messages do not survive a restart
  The leader's node discards transient messages on any restart, clean or not. A promoted mirror still has them.
  rabbit_variable_queue:init/6
BRK-22 When the disk is synced for a confirm
  A queue with pending confirms syncs as soon as it is idle, or after at most 200 ms. The message store syncs after 25 ms.
  rabbit_amqqueue_process:next_state/1, rabbit_msg_store:next_state/1
BRK-23 Without confirms, nothing forces a sync
  Without confirms, a queue flushes its journal only after 200 ms of idle time or 32,768 entries, so killing the node loses the most recent messages.
  rabbit_queue_index:needs_sync/1, rabbit_queue_index:maybe_flush_journal/1
BRK-24 The redelivered flag is a watermark
  A message is flagged as redelivered if its sequence number is below the watermark, the first number that was never delivered. The watermark only advances over consecutive numbers, so it can get stuck at a message that was discarded in a restart.
  rabbit_variable_queue:set_deliver_flag/2, rabbit_variable_queue:next_deliver_seq_id/2 | observed
BRK-25 Acks are also buffered until a flush
  Killing a node brings back persistent messages that were acknowledged just before.
  rabbit_queue_index:ack/2
BRK-26 Recovery
  After a clean shutdown, a queue recovers its messages, order and flags unchanged. After a crash, it rebuilds its index and flags all messages as redelivered. Clients can connect only once recovery is complete.
  rabbit_queue_index:recover/7, rabbit_variable_queue:init/6
BRK-27 Which consumer gets the next message
  A queue delivers to the highest-priority consumers first, round-robin among equals. It skips a consumer that has reached its prefetch limit or whose channel or writer is backed up.
  rabbit_queue_consumers:deliver/5, priority_queue
BRK-28 Per-consumer prefetch
  A non-global prefetch limit applies separately to each consumer that is created afterwards. Classic queues ignore it with automatic acknowledgements.
  rabbit_channel:handle_method/3 (basic.qos), rabbit_limiter
BRK-29 Per-channel prefetch
  A global prefetch limit is shared by all consumers on the channel, through a limiter process. The consumer that it refused first is the first to go on.
  rabbit_limiter:can_send/3
BRK-30 Messages in flight count as unacknowledged
  A message is unacknowledged from the moment the queue picks a consumer for it, wherever it is buffered. It is requeued if the connection closes.
  rabbit_queue_consumers:deliver_to_consumer/3
BRK-31 Ack, nack, reject
  Delivery tags are scoped to a channel, and one acknowledgement can cover all earlier tags. An unknown tag closes the channel with 406. A message that is rejected without requeue is dead-lettered or dropped.
  rabbit_channel:collect_acks/5, rabbit_channel:handle_method/3
BRK-32 A requeued message keeps its position
  A requeued message goes ahead of those that were never delivered, and is flagged as redelivered. It may be delivered straight back to the same consumer.
  rabbit_variable_queue:requeue/2
BRK-33 Automatic acknowledgements
  With automatic acknowledgements, a message is removed as soon as the queue passes it to the channel. If a consumer is ready, the message is neither enqueued nor written to disk, and is confirmed immediately.
  rabbit_amqqueue_process:attempt_delivery/4
BRK-34 "basic.get"
  "basic.get" takes the head of the queue, regardless of prefetch and priorities.
  rabbit_amqqueue_process:handle_call/3
BRK-35 Deliveries must be acknowledged within 30 min
  A channel checks its deliveries once a minute. If the oldest has been unacknowledged for more than 30 min, the channel is closed with 406 and all its messages are requeued.
  rabbit_channel:evaluate_consumer_timeout/1
BRK-36 When a channel closes
  When a channel closes, its unacknowledged messages are requeued and its consumers are removed. Other consumers may receive those messages before the original client notices.
  rabbit_channel:terminate/2, rabbit_amqqueue:notify_down_all/3
BRK-37 An abrupt close drops pending publishes
  On a clean close, earlier publishes are processed first. When a connection is lost, the publishes that are still in the channel's mailbox are dropped.
  gen_server2:in/2 (parent exit), rabbit_reader | read?
BRK-38 Single active and exclusive consumers
  A single active consumer receives all messages until it goes away; the next consumer in registration order then takes over. Before RabbitMQ 4.0, a classic queue does not hand it the waiting messages after a cancel, so the next publish overtakes them; in RabbitMQ 3.10 that crashes the queue. An exclusive consumer locks out all other consumers.
  rabbit_amqqueue_process:handle_call/3 (basic_consume)
BRK-39 Message TTL
  The lower of the per-queue and per-message TTL applies, counted from when the message arrives. An expired message is removed only once it reaches the head of the queue.
  rabbit_amqqueue_process:drop_expired_msgs/2, rabbit_amqqueue_process:calculate_msg_expiry/2
BRK-40 Dead-lettering is at-most-once
  The leader republishes a dead-lettered message without confirms and then forgets it. The message is lost if the target queue is down, rejects it or is not bound.
  rabbit_dead_letter:publish/5, rabbit_amqqueue_process:dead_letter_msgs/4
BRK-41 Length limits
  A length limit counts ready messages only. A full queue either drops its oldest message or rejects the publish. Publishers only find out about a rejection if they use confirms.
  rabbit_amqqueue_process:maybe_deliver_or_enqueue/3, rabbit_amqqueue_process:maybe_drop_head/2
BRK-42 Confirms on the wire
  Publishes are numbered per channel. Confirms can arrive out of order and in batches, and none arrive once the channel has died.
  rabbit_channel:coalesce_and_send/4, rabbit_confirms
BRK-43 Transactions
  A commit routes the publishes in the transaction and replies once all replicas have confirmed them. It is not atomic across queues.
  rabbit_channel:handle_method/3 (tx.commit), rabbit_channel:maybe_complete_tx/1
BRK-44 An alarm on one node blocks publishers on every node
  A memory or disk alarm on any node blocks publishing connections on all nodes that it is connected to, until the alarm clears. That includes the other side of a split-brain, once the network has healed.
  vm_memory_monitor, rabbit_disk_monitor, rabbit_alarm:handle_event/2
BRK-45 The broker does not read from a blocked connection
  During an alarm, the broker stops reading from a connection as soon as it publishes. It then receives no acks or heartbeats from that connection either, but keeps delivering to it.
  rabbit_reader:control_throttle/1, rabbit_reader:maybe_block/1
BRK-46 Credit-based flow control
  Each process grants the previous one credit for 400 messages, topped up 200 at a time. When credit runs out, the reader stops reading, without notifying the client. An AMQP 0-9-1 reader that has stopped learns of a closed socket when a write fails, such as a heartbeat.
  credit_flow, rabbit_reader:control_throttle/1
BRK-47 Limits
  The limits are 131,072 bytes per frame, 2,047 channels per connection, 128 MiB per message, and 10 s for the handshake.
  application defaults
BRK-48 Server-side heartbeats
  The broker drops a client two to three heartbeat intervals after its last byte, or 120 to 180 s by default. It closes the socket without sending anything.
  rabbit_heartbeat:heartbeater/2, rabbit_heartbeat:start_heartbeat_receiver/4
BRK-49 How the broker detects a lost client
  The broker notices a killed client immediately. It detects an unresponsive client through heartbeats, through TCP timeouts after many minutes, or not at all.
  rabbit_reader | inferred
BRK-50 Ordering guarantees
  Messages published on one channel, through one exchange and one queue, reach a single consumer in order. The exceptions are requeues, failovers and delegates.
  design of rabbit_channel, rabbit_variable_queue | documented
BRK-51 Priorities and queue modes
  A priority queue keeps a sub-queue per priority, and delivers from the highest first. Lazy mode affects performance, not behaviour.
  rabbit_priority_queue
BRK-52 Purge and delete
  Purging removes the ready messages. Deleting removes all messages, cancels consumers and confirms outstanding publishes. Neither dead-letters anything.
  rabbit_amqqueue_process:handle_call/3
BRK-53 Shovel
  A shovel consumes from a source and publishes to a destination. Its ack mode determines whether it can duplicate or lose messages. It reconnects after 5 s.
  rabbit_shovel_worker, rabbit_amqp091_shovel:forward/4
BRK-54 Exchange federation
  A federation link binds a queue on the upstream and republishes its messages downstream. While the link is down, messages wait in that queue. A hop count prevents cycles.
  rabbit_federation_exchange_link
BRK-55 Queue federation
  A federation link pulls messages from the upstream only when the local queue has idle consumers and no messages. Each message is therefore in only one of the queues.
  rabbit_federation_queue_link
BRK-56 Maintenance mode
  A node that is being drained closes its listeners and client connections, and stops its quorum queue members, so that other nodes elect new leaders. Classic queue leaders stay where they are.
  rabbit_maintenance:do_drain/0
BRK-57 A failed node's queues are deleted by name
  Every surviving node lists the failed node's queues once, and deletes them by name, ten at a time. A queue that is redeclared before the last node has finished is deleted as well, without its process or its consumers being notified.
  rabbit_amqqueue:delete_queues_on_node_down/1, rabbit_amqqueue:delete_queue/1
BRK-58 An unnamed cluster has a different name on each node
  Until a cluster name is set, each node reports its own name as the cluster name. The name of a federation upstream queue ends in the cluster name, so a link that moves to another node creates a new queue and leaves the old one bound.
  rabbit_nodes:cluster_name/0, rabbit_federation_exchange_link:upstream_queue_name/3
BRK-59 Each dead-lettering reverses the order of "x-death"
  Up to RabbitMQ 3.12, "x-death" lists the latest entry first, and every dead-lettering reverses the order of the others. Cycle detection depends on that order. A retry loop through two consecutive delay queues can therefore end after two rounds: the broker drops the message as a cycle, even though a consumer rejected it.
  rabbit_dead_letter:group_by_queue_and_reason/1, rabbit_dead_letter:is_cycle/2 | observed
BRK-60 Alarms do not block direct connections
  Shovels whose URI has no host, and the downstream side of federation, use direct connections inside their node. These have no socket that an alarm could block, so such a link keeps publishing, and can fill the disk completely. From RabbitMQ 4.2 they are notified of alarms, except those that another node had raised before they connected. A shovel then pauses, but federation ignores the notification.
  rabbit_direct:connect/5, rabbit_alarm:register/2
BRK-61 Relaxed checks let a quorum queue pass as classic
  Since RabbitMQ 3.11.16, "quorum_queue.property_equivalence.relaxed_checks_on_redeclaration" accepts a declaration of type classic for an existing quorum queue. Only the dead-letter exchange and key, expiry, message TTL, both length limits and single active consumer must still match. A declaration without a type counts as classic only if a default queue type says so, as it does from 4.0 on.
  rabbit_amqqueue:equivalence_check_level/2, rabbit_amqqueue:augment_declare_args/5
BRK-62 Consistent-hash exchanges
  The key of a binding is a weight: its destination gets that many buckets at the end of a ring. The hash of the routing key, or of the header named by "hash-header", selects one bucket. A second binding to the same destination adds nothing, and removing either binding removes all buckets of that destination.
  rabbit_exchange_type_consistent_hash:route/3, add_binding/3, remove_bindings/3
BRK-88 Some classic queues of 3.x confirm without an fsync
  A queue with "x-queue-version: 2" writes as in 4.0: it buffers what needs no confirm, and confirms what the operating system has. In 3.13, a body of 4,096 bytes or more is not synced with either version. A power failure loses about 30 s of such writes.
  rabbit_classic_queue_index_v2:sync/1, rabbit_msg_store:internal_sync/1, rabbit_variable_queue:queue_version/1
`;
