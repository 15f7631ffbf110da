/** HAZ4-Q: hazards of the quorum queues and streams of 4.3. */
export const haz4Q = `
HAZ4-Q-1 loss: A deleted quorum queue replaces its successor
  When: A quorum queue is deleted and redeclared under the same name while one member's node is running but partitioned
  What: When the partition heals, some confirmed messages are lost and deleted messages are delivered in their place
  Prevented by: a new name for the new queue; restarting the partitioned node before any leader moves
  Follows from: Q4-40
HAZ4-Q-2 loss: Rejected once too often
  When: A message is rejected with requeue, or crashes its consumer, 21 times, and the queue has no dead-letter exchange
  What: The queue drops the message, although no delivery limit was configured
  Prevented by: {dead_letter_exchange}; {delivery_limit}
  Follows from: Q4-28
  Told as: HAZ-28
HAZ4-Q-3 loss-by-design: A full queue drops its highest-priority messages
  When: A quorum queue with a length limit and the default overflow behaviour receives messages with priorities
  What: The queue drops the message that it would deliver next, so a high-priority message is dropped on arrival while old messages stay
  Prevented by: {reject_publish}; {dead_letter_exchange}; one queue per priority
  Follows from: Q4-19 Q4-25
  Told as: HAZ-26
HAZ4-Q-4 loss: A power failure loses confirmed stream messages
  When: The nodes that host a majority of a stream's replicas lose power within 30 s of a publish
  What: Confirmed messages are lost, because no member waits for an fsync
  Prevented by: {quorum_queue}; nodes with independent power supplies
  Follows from: S4-2
HAZ4-Q-5 loss-by-design: Publishes are lost while a stream's writer fails over
  When: Messages are published to a stream without confirms while its writer goes down
  What: All messages are lost until the new writer is known
  Prevented by: {confirms}
  Follows from: S4-3 S4-7
HAZ4-Q-6 loss: The dead-letter target has no leader
  When: Messages are dead-lettered with the default strategy while the target queue has no leader, is full, or is not bound
  What: The messages are published only once, and are lost
  Prevented by: {at_least_once: "dead-letter-strategy: at-least-once" together with "overflow: reject-publish"}
  Follows from: QQ-16 QQ-25
  Told as: HAZ-27
HAZ4-Q-7 loss: A purge also removes pending dead letters
  When: A queue is holding dead-lettered messages for an unavailable target, and is then purged or its dead-letter strategy is changed
  What: Those messages are deleted too, although the queue looked empty
  Prevented by: checking "messages_dlx" first; waiting until dead-lettering has finished
  Follows from: Q4-38
HAZ4-Q-8 loss-by-design: A consumer falls behind the stream's retention
  When: A stream's size or age limit deletes messages that a consumer has not read yet
  What: The consumer skips to the oldest remaining message. The only sign is a gap in the offsets
  Prevented by: {longer_retention}; monitoring offsets
  Follows from: S4-15
HAZ4-Q-9 loss: A queue is force-shrunk to one member
  When: A majority of members is permanently lost, and the queue is forced to continue with a member that was lagging
  What: The queue is available again, without the messages that this member had not received
  Prevented by: {more_replicas: five members}; choosing the member with the highest index in "quorum_status"
  Follows from: QQ-3
HAZ4-Q-10 loss: A direct reply has no recipient
  When: An RPC client uses direct reply-to, and loses its connection before the reply arrives
  What: The broker confirms the reply to the server, and drops it
  Prevented by: retrying after a timeout, with an idempotent server
  Follows from: B4-12
HAZ4-Q-20 duplicate: A partitioned consumer keeps working
  When: A queue cannot reach a consumer's node for more than a minute
  What: Its messages are redelivered to other consumers while it is still processing them, and its late acks are ignored
  Prevented by: {idempotent_consumer}; {disconnected_timeout: a longer "consumer_disconnected_timeout"}
  Follows from: Q4-32 QQ-21
  Told as: HAZ-35
HAZ4-Q-21 duplicate: Deliveries exceed the consumer timeout
  When: A message takes more than 30 min to process, or waits that long in the consumer's prefetch buffer
  What: The queue redelivers the overdue messages to another consumer
  Prevented by: {prefetch_limit: a lower prefetch}; {longer_consumer_timeout: a longer "consumer-timeout"}; {idempotent_consumer}
  Follows from: Q4-30
  Told as: HAZ-38
HAZ4-Q-22 duplicate: A publisher retries too early
  When: During an election or a partition, a publisher times out waiting for confirms and republishes
  What: The queue stores both copies, the original once a leader is available again
  Prevented by: a confirm timeout that is longer than a failover; {idempotent_consumer}
  Follows from: CLI-19 QQ-7
  Told as: HAZ-32
HAZ4-Q-23 duplicate: A nacked message is redelivered endlessly
  When: A consumer requeues a message that it cannot process with "basic.nack"
  What: The message is redelivered immediately and endlessly, because the delivery limit counts rejects but not nacks
  Prevented by: "basic.reject"; {counted_tries: rejecting without requeue after a few attempts}; delayed retry
  Follows from: Q4-27 Q4-28
  Told as: HAZ-34
HAZ4-Q-24 reorder: A consumer cancels while it holds messages
  When: A single active consumer cancels while it still has unacknowledged messages
  What: The next consumer starts immediately, so two consumers are processing at once
  Prevented by: settling all deliveries before cancelling; closing the channel
  Follows from: Q4-34
HAZ4-Q-25 duplicate: Dead-lettered messages are duplicated
  When: With at-least-once dead-lettering, the leader changes or a confirm is delayed while messages are in flight
  What: The queue republishes them, including those that have already arrived
  Prevented by: {idempotent_consumer}
  Follows from: QQ-25
  Told as: HAZ-36
HAZ4-Q-26 duplicate: A stream consumer loses its position
  When: A consumer that does not store its offset resubscribes after a failure or a restart
  What: With "next", it misses the messages published in the meantime. With "first" or an old offset, it reads messages again
  Prevented by: {track_offset}
  Follows from: S4-10 S4-11
HAZ4-Q-30 reorder: Requeued messages overtake higher priorities
  When: Messages are requeued while higher-priority messages are waiting
  What: The queue delivers all requeued messages first
  Prevented by: a prefetch of 1; a separate queue for high-priority messages
  Follows from: Q4-26 Q4-25
HAZ4-Q-31 stall: Low-priority messages are starved
  When: High-priority messages arrive as fast as consumers can process them
  What: Lower-priority messages are never delivered, however old they are
  Prevented by: one queue per priority; {keep_up: more consumers}
  Follows from: Q4-25
HAZ4-Q-32 reorder: A delayed retry lets other messages overtake
  When: Requeued messages are delayed, or a consumer times out or is lost
  What: Later messages are processed before the requeued ones
  Prevented by: immediate retries, with a single active consumer and prefetch 1
  Follows from: Q4-29 Q4-30 Q4-32
HAZ4-Q-40 stall: A queue loses track of its consumers
  When: A node with consumers crashes or is partitioned, and their queue changes leader before the node is back
  What: Their messages stay locked for 30 min, even after the node is back. Surviving consumers stay connected but receive nothing
  Prevented by: no rebalancing or restarts while a node is down; {shorter_consumer_timeout}; to recover, another leader change and a consumer restart once the node is back
  Follows from: Q4-33
HAZ4-Q-41 stall: Stream clients stall permanently
  When: Two nodes are disconnected, however briefly, while stream clients are connected to one of them
  What: Consumers get no more messages and publishers get no more confirms, although all nodes are healthy and no channel is closed
  Prevented by: {connect_anew}
  Follows from: S4-8
HAZ4-Q-42 stall: A cancelled consumer receives messages
  When: The queue cancels a consumer that timed out, which ignores the cancellation and acknowledges late
  What: The queue resumes delivering to a consumer that the client library no longer knows about
  Prevented by: opening a new channel after every cancellation
  Follows from: Q4-31
HAZ4-Q-43 stall: The single active consumer is unreachable
  When: The node of a single active consumer fails
  What: For a minute after the failure is detected, the queue delivers nothing, although other consumers are waiting
  Prevented by: {disconnected_timeout: a shorter "consumer_disconnected_timeout"}; {lower_net_ticktime}
  Follows from: Q4-34 Q4-32
HAZ4-Q-44 stall: A stream stalls until its writer's node is declared down
  When: The node of a stream's writer is partitioned or loses power
  What: The stream confirms and delivers nothing for 1 to 1.25 times "net_ticktime", whereas quorum queues recover in seconds
  Prevented by: {lower_net_ticktime}
  Follows from: S4-6
HAZ4-Q-45 stall: A brief network glitch delays confirms
  When: The link between a queue's leader and another node drops traffic for a few seconds
  What: Publishers on the other node get no confirms for up to twice the duration of the glitch
  Prevented by: {none: no setting of RabbitMQ}; redundant links
  Follows from: NET-7 NET-8
  Told as: HAZ-45
HAZ4-Q-46 stall: One queue blocks a whole channel
  When: A channel first publishes to a quorum queue, or consumes from it, while no leader is reachable
  What: The channel is blocked for over a minute, and then nacks the publish or closes with an error
  Prevented by: one channel per queue; a warm-up publish
  Follows from: QQ-10
HAZ4-Q-47 stall: Two of three nodes are down
  When: A majority of a queue's members, or of the cluster's nodes, is unreachable
  What: Nothing is confirmed or delivered. A client that declares a queue is disconnected after 30 s
  Prevented by: {three_or_five_nodes} in separate failure domains
  Follows from: QQ-3 K-4
  Told as: HAZ-62
HAZ4-Q-48 stall: A consumer connects to a node without a replica
  When: A stream consumer is connected to a node that has no running replica
  What: Every attempt to consume fails with 406
  Prevented by: {more_replicas: a replica on every node}, which is the default; {failover}
  Follows from: S4-9
HAZ4-Q-49 stall: Each consumer gets the channel's full prefetch limit
  When: An application sets a global prefetch limit on a channel with several consumers
  What: The limit applies per consumer, so the channel holds more messages than intended
  Prevented by: per-consumer limits
  Follows from: B4-8
HAZ4-Q-50 reorder: An exclusive consumer is not exclusive
  When: A consumer requests exclusive access to a quorum queue
  What: The queue still accepts other consumers
  Prevented by: a single active consumer
  Follows from: QQ-26
HAZ4-Q-51 stall: Acknowledgements are stuck behind publishes
  When: A channel both consumes and publishes, and a quorum queue stops confirming its publishes
  What: The channel's acks do not take effect until the queue responds
  Prevented by: {separate_connections}
  Follows from: QQ-14
HAZ4-Q-52 loss: A stream confirms lost publishes as duplicates
  When: Publishes are lost in transit to a stream's writer, later ones from the same channel arrive, and then the writer moves
  What: The channel resends the lost publishes. The new writer treats them as duplicates because of their sequence numbers, and confirms them
  Prevented by: {confirm_timeout}; a confirm timeout of a second or two, which expires before the writer can move
  Follows from: S4-3
HAZ4-Q-53 stall: A restart breaks a stream permanently
  When: A stream is restarted, or a replica is removed, while the stream has lost quorum
  What: The stream never elects a writer again, even when all replicas are back
  Prevented by: starting the nodes first; {more_replicas: three replicas} in separate failure domains
  Follows from: S4-20
HAZ4-Q-54 stall: Every consumer has timed out
  When: Every consumer of a queue has exceeded "consumer_timeout" and ignored its cancellation. Single active consumers do so one after another
  What: Nothing is delivered and messages pile up, although all consumers are connected
  Prevented by: {longer_consumer_timeout: a "consumer-timeout" above the longest processing time}; {consume_again}, on a new channel; to recover, reconnecting the consumers
  Follows from: Q4-31
HAZ4-Q-55 loss: A deleted stream replica comes back and votes
  When: A stream is restarted while the deletion of a replica is waiting for that replica's node. Later, the writer is partitioned or goes down
  What: That replica takes part in electing the next writer, although confirms did not wait for it. Messages that only the other replicas had are lost, confirmed or not
  Prevented by: {more_replicas: three replicas}; not restarting a stream while "stream_status" still lists the deleted replica; deleting the replica again after such a restart
  Follows from: S4-21
HAZ4-Q-56 stall: A higher-priority consumer subscribes too early
  When: The node of a single active consumer fails while it holds messages, and a higher-priority consumer subscribes before they are requeued
  What: The queue waits for the lost consumer's acks and delivers nothing for 30 min, even after the node is back
  Prevented by: the same priority for all consumers; {shorter_consumer_timeout}; to recover, a leader change once the node is back
  Follows from: Q4-34
HAZ4-Q-57 loss: A stream discards confirmed messages after a leader change
  When: Before RabbitMQ 4.0, a stream's writer changes while a channel has unconfirmed publishes to it, and that channel has also published elsewhere
  What: The new writer confirms the channel's next messages without storing them, as many as the channel had published elsewhere. The resent messages can be duplicated, or never confirmed
  Prevented by: {upgrade: RabbitMQ 4.0 or later}; a channel of its own for each stream
  Follows from: S4-26
HAZ4-Q-58 loss: A quorum queue expires while it has no leader
  When: From RabbitMQ 4.1 on, a quorum queue without consumers loses its quorum, and its "x-expires" runs out before the next election
  What: The new leader deletes the queue with its messages, although consumers were waiting to subscribe
  Prevented by: {longer_expiry: a queue TTL above the longest downtime of its consumers}; {lasting_queue}
  Follows from: QQ-46 QQ-44 BRK-17
HAZ4-Q-59 duplicate: A crash repeats at-most-once dead letters
  When: A quorum queue's only member, or a majority of its members, crashes just after dead-lettering
  What: The restarted leader publishes those dead letters again
  Prevented by: {idempotent_consumer}; three members that do not fail together
  Follows from: QQ-47
HAZ4-Q-60 loss: A redeclared stream does not get the messages of old channels
  When: A stream is deleted and declared again while the node of one of its replicas is down
  What: Channels that used the old stream get no confirms. When the node returns, their messages are confirmed, although they were never stored
  Prevented by: deleting a stream only while all its replicas run; reconnecting its publishers before it is declared again
  Follows from: S4-38 BRK-52
`;
