/**
 * Rules that random client programs found, by running on real brokers and in the simulator
 * (`npm run bench -- differential`).
 */
export const differential = `
BRK-63 Dead letters keep the routing keys of CC and BCC
  Without a dead-letter routing key, a dead letter is routed by all its original keys, including those of BCC. "x-death" lists the routing key and the keys of CC, with repeats. A dead-letter routing key replaces all keys. Up to RabbitMQ 3.12 it also removes the CC header; later the header stays and has no effect.
  rabbit_dead_letter:publish/5, rabbit_dead_letter:make_msg/5, mc:record_death/4 | observed
BRK-64 Deliveries that are settled together reach their queue consumer by consumer
  The messages from "basic.get" go first, one by one, and then those of each consumer in the order of the consumer tags. So a requeue of several deliveries can change their order. A commit joins consecutive settlements of one kind first.
  rabbit_channel:foreach_per_queue/3, rabbit_channel:ack_cons/3 | observed
BRK-65 "basic.recover" is not transactional
  It requeues all unacknowledged deliveries of the channel at once, even inside a transaction, and counts as a "basic.nack".
  rabbit_channel:handle_method/3 (basic.recover_async) | observed
BRK-66 A commit to a deleted queue
  A publish in a transaction is routed at once. If one of its queues is deleted before the commit, RabbitMQ up to 3.12 skips that queue. From 3.13 to 4.1 a classic queue fails the commit with "partial tx completion", a stream closes the connection, and a quorum queue goes unnoticed (BRK-70). From 4.2 on the connection closes with error 506. A queue that was declared again gets the message up to 3.12, and through the default exchange so does one that did not exist at the publish. Later, only a new quorum queue gets it, and from 4.2 on a new stream.
  rabbit_channel:deliver_to_queues/3, rabbit_queue_type:get_ctx_with/3 | observed
BRK-67 The order in which a request is checked
  A publish to a missing or internal exchange is refused before its expiration, user ID and CC header are checked. The user ID is the first of these three before RabbitMQ 4.0, and the last from then on. A declaration whose dead-letter exchange or alternate exchange is not a string is refused before its other arguments are checked. If the broker adds the default queue type, it checks arguments of other queue types in alphabetical order.
  rabbit_channel:handle_method/3 (basic.publish), rabbit_channel:handle_method/6 | observed
BRK-68 From 4.3 on, classic queues count failed deliveries
  A "basic.reject" and a closed channel count, and a "basic.nack" does not. Consumers do not see the count, but a dead letter takes it along: a quorum queue continues it, and a classic queue flags the message as redelivered if it had to wait. The count survives a clean restart, and a crash sets it to one.
  rabbit_variable_queue:maybe_inc_delivery_count/3, rabbit_variable_queue:update_delivery_count/3 | observed
BRK-69 In 3.12, dead letters from a backlog lack "original-expiration"
  A classic queue reads the messages of its backlog from disk without decoding their properties, so it cannot copy their expiration into "x-death". It keeps about two seconds of deliveries in memory, and at least one message. The model always keeps one.
  rabbit_dead_letter:per_msg_ttl_header/1, rabbit_variable_queue:publish1/7 | observed
BRK-70 A commit hides the refusals of quorum queues
  A channel refuses a publish itself if it knows that the quorum queue is full, or cannot register with it. The commit then overwrites that failure and succeeds, although the message is gone.
  rabbit_channel:handle_method/3 (tx.commit), rabbit_channel:record_rejects/2 | observed
BRK-71 From 4.0 to 4.2, a purge makes the next restart look like a crash
  A purge of a classic queue without unacknowledged or unconfirmed messages replaces its index, which then saves its recovery terms under a wrong name. After the next clean restart, all messages of the queue are flagged as redelivered. RabbitMQ 4.2.9 has a fix, which the model leaves out.
  rabbit_classic_queue_index_v2:reset_state/1, rabbit_classic_queue_index_v2:terminate/3 | observed
BRK-72 A priority queue dead-letters the highest priority first
  If one "basic.nack" rejects several messages of a classic priority queue, their dead letters are published by priority, and only within a priority in the order of delivery.
  rabbit_priority_queue:ackfold/4 | observed
BRK-73 Rejecting an unknown delivery crashes a classic queue with a dead-letter exchange
  A channel keeps its deliveries when their queue is deleted or fails over, and settles them with the new queue process once it has used that (MIR-39). If it rejects one without requeue, and no message of that number is unacknowledged, the queue crashes. It restarts with the messages on disk, and its consumers are cancelled or subscribe again.
  rabbit_variable_queue:ackfold/4, rabbit_variable_queue:lookup_pending_ack/2 | observed
BRK-74 A channel keeps its state for a queue by name
  A deleted quorum queue only notifies its publishers and present consumers. A channel that polled it, or has cancelled its consumer, keeps its state. So does a channel whose classic queue went down before it was deleted. If a queue of another type takes the name, the channel crashes when it next uses that queue, and the connection closes with error 541. Old deliveries are settled with whichever queue of that name the channel has used since.
  rabbit_queue_type:get_ctx_with/3, rabbit_queue_type:settle/5, rabbit_fifo:state_enter/2 | observed
BRK-75 The watermark passes transient messages that were paged out
  From RabbitMQ 3.12 to 4.2, a transient message is written to the index if it has to wait behind another one. After a clean restart the queue drops it when it reads that entry, and the watermark (BRK-24) advances if it stands there. Storage version 1 reads a segment at once, backwards, and so passes one entry at most.
  rabbit_variable_queue:betas_from_index_entries/4, rabbit_variable_queue:maybe_deltas_to_betas/4 | observed
BRK-76 With Mnesia, a restart can reorder a hash ring
  The ring of a consistent-hash exchange is only in memory. After a full restart it is rebuilt from the bindings, sorted by their weight as text and then by destination. Unless they were created in that order, keys move to other destinations.
  rabbit_binding:recover/2, rabbit_exchange_type_consistent_hash:add_binding/3 | observed
BRK-77 A channel's first message for a classic queue interrupts a commit
  The requeues of a commit usually overtake its publishes to a quorum queue, which have a lower priority (QQ-4). But before its first message for a classic queue, a channel waits for the process that seeds message IDs. The quorum queue takes the earlier publishes meanwhile, so they stay ahead.
  rabbit_classic_queue:deliver/3, rabbit_guid:gen/0 | observed
BRK-78 From 3.13 on, a priority queue has at least two priorities
  An "x-max-priority" of 0 counts as 1, so messages with any priority above 0 overtake the others. In earlier versions such a queue keeps the order of arrival.
  rabbit_priority_queue:priorities/1 | observed
BRK-79 A closing channel leaves its classic queues one by one
  It notifies the queues of its own node in turn, starting with the newest process. If one of them dead-letters a requeued message to an older queue, that queue can still deliver it: the channel writes the deliveries in its mailbox before "channel.close-ok". The model notifies other nodes at the same time, whereas RabbitMQ waits for them first.
  rabbit_channel:notify_queues/1, delegate:invoke/2 | observed
BRK-80 A classic queue checks for expiry when a consumer leaves
  A message that overtakes the head of a priority queue starts no timer, so it can outlive its TTL. The queue drops it when a consuming channel closes, even with nothing to requeue. From RabbitMQ 4.0 on, "basic.cancel" has the same effect.
  rabbit_amqqueue_process:requeue_and_run/3, rabbit_amqqueue_process:handle_ch_down/2 | observed
BRK-81 From 4.3.6 on, a stream's maximum age is compared as a duration
  A stream that was declared with an "x-max-age" of "1D" can be redeclared with "24h", and the error for a different age gives milliseconds. Earlier releases compare the text.
  rabbit_amqqueue:assert_equivalence/5 | observed
CLU-32 From 3.13 on, a queue is alive if its node says so
  To learn whether a classic queue is alive, a node asks the queue's node if the two are connected, even while Mnesia stays partitioned. So a node that handles the loss of a peer only after a short partition has healed keeps that peer's exclusive and transient queues. Earlier versions take them for dead. A node that is silent for 10 s has no live queues, so a deletion is then forced.
  rabbit_process:is_process_alive/1, rabbit_amqqueue:filter_transient_queues_to_delete/1 | observed
CLU-33 A removed node's queues lose their bindings, but not all routes
  Queues that are deleted with a removed node lose their bindings, so declaring them again is not enough. With Mnesia, the exchanges are not notified: a consistent-hash exchange keeps the queue's buckets, and a topic exchange goes on routing to a queue of that name.
  rabbit_amqqueue:forget_node_for_queue/3, rabbit_db_queue:internal_delete/3 | observed
CLU-34 From 3.12 on, a new queue can land on the other side of a split-brain
  Every locator but "client-local" chooses among the connected nodes that say they are running, even while Mnesia stays partitioned. The declaration succeeds, but only the side of the chosen node knows the classic queue. The side that declared it drops its messages as unroutable.
  rabbit_queue_master_location_misc:all_nodes/1, rabbit_nodes:list_serving/0 | observed
CLU-30 From 3.12 on, a member is running if it says so
  "rabbitmqctl cluster_status" asks every member whether RabbitMQ runs on it. So it lists the other side of a healed partition as running, although Mnesia stays partitioned. Earlier versions list only the nodes with which Mnesia runs. A silent member is left out after 10 s. With a connection or channel limit, each open waits for that; earlier versions wait until the member is declared down.
  rabbit_nodes:list_running/0 | observed
QQ-32 A full queue accepts publishes again at 80% of its limit
  A "reject-publish" queue tells its publishers to go on when a delivery, a "basic.get", an expiry or a purge takes it down to 80% of its limit. From RabbitMQ 4.0 on, it also does so when its limits are removed. Before that, and whenever a policy switches it to "drop-head", channels that were refused stay refused until they are reopened.
  rabbit_fifo:evaluate_limit/5, rabbit_fifo:unblock_enqueuers/2 | observed
QQ-33 A closed channel returns its messages consumer by consumer
  Each "basic.get" counts as a consumer whose tag is its delivery tag. Before RabbitMQ 4.0 the consumers are ordered by tag, as text. From 4.0 on, subscriptions come first, oldest first.
  rabbit_fifo:handle_down/3, rabbit_quorum_queue:quorum_ctag/1 | observed
QQ-34 Several overflowing messages are dead-lettered in reverse
  Before RabbitMQ 4.2, a "drop-head" queue that drops several messages at once dead-letters the newest first, and all of them before those that expired or exceeded the delivery limit in the same step. That happens when messages are requeued, or when a policy lowers the limit. Those versions also report a full "reject-publish" queue to its dead-letter worker before they hand it the next message.
  rabbit_fifo:drop_head/2, rabbit_fifo:evaluate_limit/5 | observed
QQ-35 Prefetch also limits consumers with automatic acknowledgements
  The channel acknowledges for such a consumer after each delivery. Until that is applied, further messages wait in the queue, where they can expire or overflow.
  rabbit_quorum_queue:consume/3, rabbit_fifo_client:maybe_auto_ack/3 | observed
QQ-36 From 4.3 on, a byte limit counts the properties too
  "max-length-bytes" counts the encoded properties and headers of each message besides its body, including those that a shovel's source has added. For simulated publishers, the size of the body stands for both.
  rabbit_fifo:maybe_enqueue/8, mc_amqpl:size/1 | observed
QQ-37 A declaration does not count waiting consumers
  With a single active consumer, the reply to "queue.declare" leaves out the consumers that wait their turn. It includes cancelled consumers and "basic.get" calls that still hold a message.
  rabbit_fifo:query_stat/1 | observed
QQ-38 A purge restarts the turns of the two priorities
  After a purge, two high-priority messages go first again, whichever priority was due before.
  rabbit_fifo:apply/3 (purge), rabbit_fifo_q:new/0 | observed
QQ-39 A single active consumer can outlive its channel
  A consumer that is about to hand over to one of higher priority goes back in line when it has no messages left. If its channel closes first, the return of its messages puts it there, too: in RabbitMQ 4.3 always, and from 4.0 to 4.2 if the last message exceeds the delivery limit. It can become active again, and then takes messages that nobody receives, until the next election or its consumer timeout.
  rabbit_fifo:update_or_remove_con/4, rabbit_fifo:maybe_return_all/6 | observed
QQ-40 Before 4.1.5, a publisher is not prompted when its node is back
  A leader that sees a lost node return does not ask that node's channels to send their pending publishes again, as later releases do (Q4-16). A channel with many pending publishes waits for its own timer of 10 s (QQ-12).
  rabbit_fifo:apply/3 (nodeup) | observed
QQ-41 A deleted queue cancels its consumers before its name is free
  The leader cancels the consumers, and ends after it has synced the removal of its own state. Only then is the queue removed from the metadata. A shovel that restarts within that time still finds its source, fails to consume, and waits for its "reconnect-delay". A slower one declares the queue again at once.
  rabbit_quorum_queue:delete/4, ra_server_proc:terminate/3, ra_log_meta:delete_sync/2 | observed
QQ-42 From 4.0 on, a node lists the leader that its own member follows
  It falls back on the queue's record if it has no member, or is not connected to that leader. Earlier versions always list the recorded leader, which stays outdated on a node whose Mnesia is still partitioned.
  rabbit_quorum_queue:leader/1, rabbit_quorum_queue:find_leader/1 | observed
QQ-43 A delivery limit that is a string limits nothing
  No version checks the type of "x-delivery-limit". A string still sends returned messages to the front (QQ-23). From RabbitMQ 4.0 on it also switches off the default limit of 20. From 4.2.5 on that default applies instead, and in the model for all of 4.2. A policy's limit applies as usual.
  rabbit_fifo:update_config/2, rabbit_quorum_queue:get_delivery_limit/2 | observed
S4-22 A stream converts its messages
  A consumer gets the original exchange and routing key, but no header whose value is a list or a table. From RabbitMQ 3.13 on, CC and headers that start with "x-" are kept, the delivery mode is always set, and a dead letter has its original expiration again. A dead letter that a client or shovel has republished does not, and from 4.0 on it loses "x-death".
  rabbit_stream_queue:entry_to_msg/6, mc_amqpl:convert_to/3, rabbit_msg_record:from_amqp091/2 | observed
S4-23 Before 4.0, a stream consumer gets whole chunks
  A consumer with any credit left gets all messages of the next chunk, so it can exceed its prefetch limit.
  rabbit_stream_queue:stream_entries/5 | observed
S4-24 Before 3.13, a stream takes only acknowledgements
  "basic.nack" and "basic.reject" close the connection with error 540, and "basic.recover" with error 541. Once the stream is deleted, they are ignored.
  rabbit_stream_queue:settle/5 | observed
S4-25 Before 3.12, a stream ignores at-most-once dead letters
  A message that is dead-lettered to a stream is dropped without a trace, unless it comes from a quorum queue with the "at-least-once" strategy.
  rabbit_stream_queue:deliver/2 | observed
CLU-37 The cleanup after a lost node can break a new binding
  With Mnesia, a node deletes all of a lost node's queues before it notifies their exchanges. If a client has declared and bound such a queue again by then, a topic or consistent-hash exchange forgets the new binding. It is still listed, but routes nothing. The more queues the node had, the longer this window is.
  rabbit_amqqueue:on_node_down/1, rabbit_binding:process_deletions/1 | observed
BRK-98 A changed password only affects new connections
  Open connections go on working. A client that connects with the former password is refused with 403, so the change shows at its next reconnect.
  rabbit_auth_backend_internal:change_password/3 | observed
BRK-100 A retry loop can be taken for a cycle
  3.13.0 to 3.13.2 look through the deaths of a message in the order of their queues' names, and not the latest first. They drop a dead letter if its next queue comes before each queue in which it was rejected.
  mc:is_death_cycle/2
`;
