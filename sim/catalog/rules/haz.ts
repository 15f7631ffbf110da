/** HAZ: the ways in which a message is lost, processed twice, out of order or late. */
export const haz = `
HAZ-1 loss: Confirmed but not routed
  When: A publisher uses confirms without the mandatory flag, and no binding matches, the queue's only node is down, or the queue or its binding is gone
  What: The broker confirms the messages although no queue holds them
  Prevented by: {binding}; {lasting_queue}, bound to a durable exchange; {longer_expiry}; {mandatory}, with returns treated as failures; {alternate_exchange}; {predeclared_queue}; {quorum_queue: a replicated queue}
  Follows from: BRK-10 BRK-14 BRK-9
HAZ-2 loss: A restart loses transient messages
  When: A transient message or queue is not mirrored, and the leader's node restarts, cleanly or not
  What: The message is lost
  Prevented by: {persistent} in a durable queue; {quorum_queue}; {mirrors}
  Needs: quorum queues
  Follows from: BRK-19 BRK-21
HAZ-3 loss: An unsynchronised mirror is promoted
  When: The leader's node fails while the oldest mirror is unsynchronised, with the default "ha-promote-on-failure"
  What: The unsynchronised mirror becomes the leader. All messages older than that mirror are lost, confirmed or not
  Prevented by: {sync_automatically}; {quorum_queue}; {promote_when_synced}, at the cost of availability
  Needs: ha-promote-on-failure; quorum queues
  Follows from: MIR-16 MIR-18 MIR-23
HAZ-4 loss: "when-synced" checks the wrong mirror
  When: With "when-synced", the leader's node fails while the oldest mirror is unsynchronised, but a younger or dead mirror is listed as synchronised
  What: The unsynchronised mirror is promoted anyway
  Prevented by: {sync_automatically: keeping all mirrors synchronised}; {quorum_queue}
  Needs: quorum queues
  Follows from: MIR-17
HAZ-5 loss: A graceful shutdown promotes an unsynchronised mirror
  When: The leader's node shuts down gracefully with "ha-promote-on-shutdown: always", or while an unsynchronised mirror is older than a synchronised one
  What: The messages that the new leader is missing are lost
  Prevented by: {shut_down_when_synced}; {sync_automatically: synchronising before a shutdown}
  Follows from: MIR-21
HAZ-6 loss: The leader fails during synchronisation
  When: The leader fails during eager synchronisation of its mirrors
  What: The mirrors have already discarded their contents, so nearly all messages are lost
  Prevented by: {promote_when_synced}; synchronising during quiet periods; {quorum_queue}
  Needs: ha-promote-on-failure; quorum queues
  Follows from: MIR-28 MIR-29
HAZ-7 loss: Booting a node erases the last replica
  When: All nodes are down and the leader's node is permanently lost. A mirror's node is started before the lost node has been forgotten offline
  What: The node wipes its replica. The queue is absent, and is later deleted
  Prevented by: running "forget_cluster_node --offline" on a stopped mirror node first; {quorum_queue}
  Needs: quorum queues
  Follows from: MIR-49 CLU-19 CLU-20
HAZ-8 loss: Autoheal discards the losing side
  When: With "autoheal", the losing side confirms messages during a network partition
  What: Autoheal wipes the replicas on the losing side, and those messages are lost
  Prevented by: {pause_minority}; {quorum_queue}
  Needs: quorum queues
  Follows from: PAR-17 PAR-26 MIR-23
HAZ-9 loss: Manual split-brain recovery discards one side
  When: With "ignore", an operator restarts one side after a network partition has healed
  What: The messages that the restarted side accepted are lost
  Prevented by: {pause_minority}; {quorum_queue}; draining the queues on a side before restarting it
  Needs: quorum queues
  Follows from: PAR-5 CLU-11
HAZ-10 stall: Publishers and consumers are on opposite sides
  When: Both sides of a network partition keep serving clients, with publishers on one side and consumers on the other
  What: Messages pile up on the side without consumers, and are lost if that side is discarded
  Prevented by: {pause_minority}; {quorum_queue}; monitoring for partitions
  Needs: quorum queues
  Follows from: PAR-33 MIR-48
HAZ-11 loss: Definitions are lost with their side of a partition
  When: A queue, binding or policy is created on the side of a partition that later loses autoheal, restarts or resumes
  What: The definition disappears. Messages that depend on it are confirmed but not routed to any queue
  Prevented by: {pause_minority}; redeclaring the topology after every reconnection; {mandatory}
  Follows from: CLU-11 PAR-26
HAZ-12 duplicate: The backlog is processed on both sides
  When: A split-brain leaves a leader on each side, both with the same backlog
  What: Both leaders deliver the backlog, and neither sees the other's acks
  Prevented by: {pause_minority}; {quorum_queue}; {idempotent_consumer}
  Needs: quorum queues
  Follows from: MIR-48 MIR-33
HAZ-13 loss: A paused node takes its queues down
  When: With "pause_minority", all replicas of a queue are in the minority
  What: Confirmed persistent messages are delayed, and transient messages are lost
  Prevented by: {persistent}; {quorum_queue}; {mirrors: replicas in several failure domains}
  Needs: quorum queues
  Follows from: PAR-9 PAR-11
HAZ-14 loss: The minority's most recent work is discarded
  When: With "pause_minority", the leader is in the minority and has not yet detected the partition
  What: Publishes are never confirmed, and are lost. Consumer acks are lost too, so the majority redelivers those messages
  Prevented by: {send_again}, with idempotent consumers; {lower_net_ticktime}
  Follows from: PAR-10 PAR-11 MIR-41
HAZ-15 loss: A false majority confirms unreplicated messages
  When: With "pause_minority", a leader first loses the node that hosts its mirrors, and later a third node
  What: In between, the leader confirms messages that only it holds. They are lost when it pauses
  Prevented by: {mirrors: "ha-mode: all"}; {quorum_queue}
  Needs: quorum queues
  Follows from: PAR-12 MIR-30
HAZ-16 loss: A forced boot rolls back the cluster
  When: "force_boot" is used on a node that was not the last to stop
  What: Definitions and leaders revert to the state that this node last saw. Newer queues and messages are lost
  Prevented by: starting the node that stopped last; {quorum_queue}
  Needs: quorum queues
  Follows from: CLU-14 MIR-23
HAZ-17 loss: Joining or resetting deletes a node's data
  When: "join_cluster", "reset" or "force_reset" is run on a node with durable queues, or the node loses its disk
  What: All data on the node is deleted. With Mnesia, a reset also removes its classic queues and their bindings from the cluster
  Prevented by: {quorum_queue}; {mirrors: replicas on other nodes}; {persistent_volumes}; draining the node's queues first
  Needs: quorum queues
  Follows from: CLU-2 CLU-6
HAZ-18 loss: Forgetting a node deletes its queues
  When: "forget_cluster_node" is run for a node that hosts durable classic queues
  What: Each queue moves to a stopped mirror, or is deleted with its bindings if it has none
  Prevented by: {quorum_queue}; {mirrors: mirroring} or moving the queues first
  Needs: quorum queues
  Follows from: CLU-19 CLU-33
HAZ-19 loss: Leadership moves to an unsynchronised mirror
  When: A policy change, rebalance or transfer moves the leader
  What: The backlog is lost
  Prevented by: {sync_automatically: synchronising before a rebalance}; "ha-mode: nodes", which waits for a synchronised mirror
  Follows from: MIR-25 MIR-51
HAZ-20 loss-by-design: Automatic acknowledgements lose messages in flight
  When: A consumer uses automatic acknowledgements, and the consumer, its connection or a node fails
  What: Messages that are in transit or not yet processed by the client are lost
  Prevented by: {manual_acks}
  Follows from: MIR-42 BRK-33
HAZ-21 loss-by-design: Without confirms, recent publishes can be lost
  When: A publisher does not use confirms, and a connection or node fails or the queue has no leader
  What: The most recent messages are lost, without the publisher knowing
  Prevented by: {confirms}
  Follows from: BRK-37 BRK-42
HAZ-22 loss-by-design: Killing a node loses unflushed messages
  When: A publisher sends persistent messages without confirms, and the VM is killed
  What: Messages that arrived after the last flush are lost
  Prevented by: {confirms}
  Follows from: BRK-23
HAZ-23 loss-by-design: An abrupt close drops received publishes
  When: A client's socket is closed abruptly just after publishing
  What: The broker drops publishes that it has read but not yet routed
  Prevented by: {confirms}; {send_again: publishers that wait for their confirms or commits before they close, and republish whatever was not answered}
  Follows from: BRK-37 OVR-2
HAZ-24 loss-by-design: A queue is deleted when its client disconnects
  When: An exclusive queue briefly loses its connection, an auto-delete queue loses its last consumer, or a queue with a TTL goes unused
  What: The broker deletes the queue and its messages. Later publishes are confirmed but not routed to any queue
  Prevented by: {lasting_queue}; {longer_expiry}
  Follows from: BRK-16 BRK-17
HAZ-25 loss-by-design: A transient queue is lost with its node
  When: The node of a transient queue is declared down, or all nodes that know a transient exchange stop
  What: The other nodes delete the queue, even if its node was only partitioned. A lost queue or exchange takes its bindings with it
  Prevented by: {durable_queue} or exchange; {quorum_queue}
  Needs: quorum queues
  Follows from: BRK-15
HAZ-26 loss-by-design: TTLs and length limits drop messages
  When: A message expires or exceeds a length limit in a queue without a dead-letter exchange
  What: The queue drops the message although it was confirmed
  Prevented by: {larger_limits}; {reject_publish: "reject-publish"}; {dead_letter_exchange}; enough consumers to keep up with the publishers
  Needs: overflow modes such as reject-publish
  Follows from: BRK-39 BRK-41
HAZ-27 loss-by-design: Dead-lettering is not retried
  When: The dead-letter target is down, full, unbound or electing a leader, or a node fails while the message is in transit
  What: The message is lost
  Prevented by: {dead_letter_route}; {at_least_once}; {alternate_exchange} on the dead-letter exchange
  Needs: quorum queues; dead-letter-strategy
  Follows from: BRK-40 QQ-16 QQ-25
HAZ-28 loss-by-design: A message exceeds the delivery limit
  When: A quorum queue has a delivery limit but no dead-letter exchange, and a consumer or its connection keeps failing
  What: The queue drops the message when it exceeds the limit
  Prevented by: {dead_letter_exchange}; {delivery_limit}, or none
  Needs: delivery-limit
  Follows from: QQ-24
HAZ-29 loss-by-design: Deleting or purging a queue discards publishes in flight
  When: A queue is deleted or purged while publishes are outstanding
  What: The broker confirms the outstanding publishes, and dead-letters nothing
  Prevented by: stopping the publishers and draining the queue first
  Follows from: MIR-32 BRK-52
HAZ-30 duplicate: Two consumers process the same message
  When: A busy consumer's node is partitioned or declared down while the leader is on another node
  What: Its messages are redelivered to other consumers while it is still processing them, and its late acks are ignored
  Prevented by: {idempotent_consumer}
  Follows from: MIR-40 BRK-36
HAZ-31 duplicate: A failover causes redeliveries
  When: The leader's node fails
  What: The new leader redelivers unacknowledged messages, and those whose ack had not been replicated. The whole backlog is flagged as redelivered
  Prevented by: {idempotent_consumer} that checks message IDs, not the redelivered flag
  Follows from: MIR-33 MIR-34 MIR-41
HAZ-32 duplicate: A publisher retry creates a duplicate
  When: A publisher gets no confirm for a message that was stored, and republishes it
  What: Two messages have the same ID, and the second is not flagged as redelivered
  Prevented by: {idempotent_consumer}
  Follows from: CLI-19 PAR-10
HAZ-33 duplicate: Killing a node brings back acknowledged messages
  When: The node that hosts a non-mirrored queue is killed
  What: Persistent messages that were acknowledged just before are delivered again. All recovered messages are flagged as redelivered
  Prevented by: {idempotent_consumer}; {quorum_queue}
  Needs: quorum queues
  Follows from: BRK-25 BRK-26
HAZ-34 duplicate: A poison message is redelivered endlessly
  When: A consumer rejects a message with requeue, as many frameworks do on an exception
  What: The message is redelivered immediately, ahead of all others, and possibly forever
  Prevented by: {counted_tries}; a delivery limit
  Needs: delivery-limit
  Follows from: BRK-32 CLI-10
HAZ-35 duplicate: A suspected consumer's messages are redelivered
  When: A quorum queue leader loses contact with a consumer's node for long enough to detect it
  What: The consumer's messages go to other consumers, and its late acks are ignored
  Prevented by: {idempotent_consumer}
  Follows from: QQ-20 QQ-21
HAZ-36 duplicate: A link fails between publishing and acknowledging
  When: A shovel or federation link in on-confirm mode, or an at-least-once dead-letter worker, stops after the destination stored a message but before the source received the ack
  What: The destination receives a duplicate
  Prevented by: {idempotent_consumer}
  Follows from: BRK-53 QQ-25
HAZ-37 duplicate: A stuck mirror duplicates a channel's messages
  When: A mirror receives a publish from the channel but never from the leader, and is later promoted
  What: The mirror enqueues that channel's rejected and already stored messages again, flagged as redelivered
  Prevented by: {confirms} for "reject-publish" queues; {quorum_queue}
  Needs: overflow modes such as reject-publish; quorum queues
  Follows from: MIR-38
HAZ-38 duplicate: A slow client is considered dead
  When: A client misses more than two heartbeats, or takes more than 30 min to acknowledge a delivery
  What: The broker closes its connection or channel, and redelivers its messages to other consumers
  Prevented by: {longer_consumer_timeout}; {steady_heartbeats}; {prefetch_limit: a lower prefetch}; {idempotent_consumer}
  Follows from: BRK-48 BRK-35
HAZ-39 loss-by-design: Skipping redelivered messages loses them
  When: An application treats the redelivered flag as proof of a duplicate
  What: After a failover or crash recovery, it skips messages that it has never processed
  Prevented by: {idempotent_consumer: never relying on the redelivered flag alone}
  Follows from: MIR-34 BRK-26
HAZ-40 reorder: Later messages are processed first
  When: Messages are requeued, a consumer is lost, several messages are unacknowledged at once, or a publisher switches to another connection
  What: Consumers process messages in a different order than they were published
  Prevented by: a single active consumer with prefetch 1, except during failovers
  Needs: single active consumer
  Follows from: BRK-32 BRK-50
HAZ-41 reorder: A failover reorders messages across channels
  When: A mirror is promoted
  What: Requeued messages come first. Publishes that the old leader never replicated come last, grouped by channel. Order is preserved within a channel, but not between channels
  Prevented by: {none}
  Follows from: MIR-33
HAZ-42 reorder: Fan-out and single-queue publishes are reordered
  When: One channel alternates between publishes that reach several replicas on a node and publishes that reach only one
  What: A queue may receive the publishes out of order, and a mirror may get stuck
  Prevented by: routing all of a channel's publishes to the same set of queues
  Follows from: NET-13 MIR-38
HAZ-43 reorder: A requeued message goes to the back
  When: A consumer rejects a message with requeue, in a quorum queue without a delivery limit
  What: The message is requeued behind all others
  Prevented by: a delivery limit
  Needs: delivery-limit
  Follows from: QQ-23
HAZ-44 reorder: Some features reorder messages by design
  When: Priorities, dead-letter cycles or per-message TTLs are used
  What: Delivery order differs from publishing order
  Prevented by: {none}; these features are meant to change the order
  Follows from: BRK-51 BRK-39
HAZ-45 stall: Publishers stall until a failure is detected
  When: The node of a leader or mirror stops responding, and has not yet been declared down
  What: Confirms stop. After a few hundred more publishes, flow control blocks the publisher until the net tick times out or a new leader is elected
  Prevented by: {quorum_queue}; {lower_net_ticktime}
  Needs: quorum queues
  Follows from: MIR-47 NET-3 QQ-14
HAZ-46 stall: Metadata changes stall until a failure is detected
  When: A running node stops responding, and has not yet been declared down
  What: Declarations, bindings, deletions, policy changes and promotions on the other nodes block, and then succeed
  Prevented by: {lower_net_ticktime}
  Follows from: CLU-9 MIR-9
HAZ-47 stall: A channel blocks while it resubscribes
  When: A queue's leader fails while a channel is both consuming from it and doing other work
  What: Everything on the channel waits for a new leader, which can take anything from a moment to over a minute
  Prevented by: one channel per queue; "x-cancel-on-ha-failover"
  Follows from: MIR-43 MIR-45
HAZ-48 stall: A queue is unavailable until its old leader returns
  When: The leader's node is down and no mirror can be promoted
  What: Operations fail with 404 after a minute, and publishes are nacked. The queue recovers when its node is back
  Prevented by: {sync_automatically: synchronised mirrors}; {quorum_queue}; restarting the node that last led the queue, and starting it first after a full stop; {quorum_sessions: quorum queues for MQTT sessions}
  Needs: quorum queues
  Follows from: MIR-20 MIR-21 MIR-45
HAZ-49 stall: Confirms never arrive after a promotion
  When: A mirror is promoted after it has processed publishes from the leader but not the direct copies from the channel, and the channel stays open
  What: Those publishes are never confirmed, and retrying them creates duplicates
  Prevented by: {confirm_timeout}; {quorum_queue}
  Needs: quorum queues
  Follows from: MIR-37
HAZ-50 stall: Confirms are stuck behind a lost command
  When: The connection between a channel and a quorum queue leader drops briefly, with only a few commands pending
  What: Confirms stall until there is a new leader, or until enough further publishes trigger a resend 10 s later
  Prevented by: {confirm_timeout}
  Follows from: QQ-13
HAZ-51 stall: Synchronisation blocks a long queue
  When: A long queue is synchronised eagerly, either manually or when a node rejoins
  What: The queue handles no publishes, deliveries or acks until synchronisation finishes
  Prevented by: short queues; manual synchronisation during quiet periods
  Follows from: MIR-28
HAZ-52 stall: An even split pauses all nodes
  When: With "pause_minority", the cluster is partitioned into equal halves, or one of two nodes is lost
  What: No node serves clients until connectivity is restored
  Prevented by: {three_or_five_nodes: an odd number of nodes} in at least three failure domains
  Follows from: PAR-8
HAZ-53 stall: A partial partition pauses a node
  When: With "pause_minority", the link between two of three nodes fails
  What: The first node to notice pauses until the link is restored. If both notice, only the third node keeps running
  Prevented by: {none: no setting of RabbitMQ}; redundant links
  Follows from: PAR-15
HAZ-54 stall: Nodes are started in the wrong order
  When: After a full cluster shutdown, the first node to start is not the one that stopped last
  What: The node waits 5 min for its tables, fails and restarts. It accepts no clients in the meantime
  Prevented by: starting the last node to stop first, or all nodes together; "force_boot", which can roll back the cluster
  Follows from: CLU-12 CLU-13
HAZ-55 stall: An alarm on one node blocks all publishers
  When: Any node raises a memory or disk alarm
  What: Every node blocks its publishing connections, and consumers that share those connections cannot acknowledge
  Prevented by: enough memory and disk on every node for the limits that are set; {separate_connections}
  Follows from: BRK-44 BRK-45
HAZ-56 stall: A dead client keeps its resources
  When: A client disappears without closing its connection
  What: For two to three heartbeat intervals, it keeps its exclusive queues, its position as the only consumer and its unacknowledged messages
  Prevented by: {shorter_heartbeat}; server-named exclusive queues, whose names no old connection can hold
  Follows from: BRK-16 BRK-48
HAZ-57 stall: A consumer ignores its cancellation
  When: The broker cancels a consumer, and the application ignores the notification
  What: The consumer stays connected but receives nothing
  Prevented by: {consume_again}, as listener containers do
  Follows from: MIR-44 CLI-7
HAZ-58 stall: Leaders and clients stay on the surviving nodes
  When: A node comes back after a failover
  What: It stays idle, and the next node failure affects all leaders and clients at once
  Prevented by: rebalancing once all replicas have caught up; reconnecting clients
  Follows from: MIR-51 CLI-14 PAR-21
HAZ-59 stall: The load balancer trusts an open port
  When: A load balancer uses TCP health checks, and a partition leaves all ports open
  What: The load balancer keeps sending clients to the minority
  Prevented by: {pause_minority}, which closes the listeners; {lower_net_ticktime}; {connect_anew}; deeper health checks
  Follows from: CLI-16
HAZ-60 stall: Autoheal never completes
  When: With "autoheal", a member is missing, only some links are restored, or autoheal was aborted
  What: The cluster stays partitioned, as with "ignore"
  Prevented by: {none: no setting of RabbitMQ}; restoring or forgetting the missing member
  Follows from: PAR-16 PAR-27 PAR-25
HAZ-61 stall: A connection reset causes a split-brain
  When: The connection between two nodes is reset, or closed for a second
  What: The cluster suffers all the lasting effects of a network partition
  Prevented by: {none: no setting of RabbitMQ}; a stable network; firewalls that do not reset connections
  Follows from: NET-19
HAZ-62 stall: A quorum queue loses quorum
  When: No leader can reach a majority of the members
  What: Nothing is confirmed or delivered. Message counts show zero, and operations fail after a minute
  Prevented by: {more_replicas: three or five members} in separate failure domains
  Follows from: QQ-3 QQ-10
HAZ-63 stall: A failed synchronisation leaves empty mirrors
  When: An eager synchronisation is cancelled or fails
  What: The mirrors are empty, and stay unsynchronised even after the queue has drained
  Prevented by: completing a synchronisation; restarting the mirror
  Follows from: MIR-29
HAZ-64 stall: A frozen node resumes with stale state
  When: A frozen VM resumes after its peers declared it down
  What: The node serves clients from stale state. "pause_minority" may not pause it, because it has reconnected to its peers by the time it counts them
  Prevented by: never suspending a node's VM; {quorum_queue}; {default_net_ticktime}
  Needs: quorum queues
  Follows from: NET-9 NET-21 PAR-4
HAZ-65 loss: A late ack removes the wrong message
  When: A client acknowledges an old delivery tag after a failover to a mirror that is younger than the queue
  What: The queue removes a different message, which has not been processed yet
  Prevented by: {quorum_queue}; consumers that discard their delivery tags on failover ("x-cancel-on-ha-failover")
  Needs: quorum queues
  Follows from: MIR-39
HAZ-66 loss-by-design: A full queue rejects publishes silently
  When: A queue with "reject-publish" is full, and the publisher does not use confirms
  What: The queue drops the message, without the publisher knowing
  Prevented by: {confirms}; {larger_limits}
  Follows from: BRK-41
HAZ-67 loss-by-design: A link acknowledges before the message is safe
  When: A shovel or federation link uses on-publish or no-ack mode, and the link or its destination fails
  What: Messages in flight are lost
  Prevented by: {on_confirm}
  Follows from: BRK-53 BRK-54
HAZ-68 loss-by-design: Rejected without a dead-letter exchange
  When: A consumer rejects a message without requeue, and the queue has no dead-letter exchange
  What: The queue drops the message
  Prevented by: {dead_letter_exchange}
  Follows from: BRK-31
HAZ-69 duplicate: One of several queues rejects a publish
  When: A message is routed to several queues, and one of them rejects it or fails
  What: The broker nacks the publish although the other queues hold the message. Retrying it creates duplicates in those queues
  Prevented by: {idempotent_consumer}
  Follows from: MIR-30 BRK-41
HAZ-70 loss: A partition heals just as it is detected
  When: With "pause_minority", the leader's node is isolated, and connectivity returns at about the moment the partition is detected
  What: The node sends the confirms that were waiting for its mirrors. It then either pauses and loses those confirmed messages, or keeps running in a split-brain
  Prevented by: {quorum_queue}
  Needs: quorum queues
  Follows from: PAR-4 PAR-10 NET-11
HAZ-71 loss: A redeclared queue is deleted
  When: Many transient queues go down with their node, and their clients redeclare them while the other nodes are still deleting the old ones
  What: Some of the new queues are deleted too. Messages become unroutable, and consumers are not notified
  Prevented by: a new queue name per connection, such as a server-generated one; {durable_queue}; redeclaring when replies stop arriving
  Follows from: BRK-57 CLU-28
HAZ-72 loss: A federation link abandons its upstream queue
  When: The cluster name is not set, and an exchange federation link moves to another node after a node failure
  What: The link consumes from a new queue. The old upstream queue stays bound, grows without limit, and keeps the messages from before the move
  Prevented by: {cluster_name}; "expires" on the upstream
  Needs: rabbitmq.conf; cluster_name
  Follows from: BRK-58 BRK-54
HAZ-73 stall: The RabbitMQ application hangs during startup
  When: After a node was partitioned from several others, the links are restored one at a time. Its application is then started manually, after a pause or by autoheal
  What: Startup hangs in "global:sync" until the connection to the peer is lost again. From 3.10.9 and 3.11.1 on, a workaround usually frees it after 20 s
  Prevented by: restarting the whole node, not just the application
  Follows from: CLU-29 NET-25 NET-24 NET-23
HAZ-74 loss-by-design: A dead-letter cycle drops messages
  When: Queues dead-letter to each other, and a message cycles through them by TTL or length limit alone, without ever being rejected
  What: The broker silently drops the message when it would enter the same queue a second time
  Prevented by: {dead_letter_route: a final queue that does not dead-letter}; consumers that reject a message to have it retried
  Follows from: BRK-40
HAZ-75 loss: A former leader holds the wrong messages
  When: A quorum queue leader is partitioned while its followers are lagging, accepts many more publishes, and then rejoins
  What: It applies its own uncommitted entries in place of confirmed messages. If it becomes leader again, consumers on its node never receive those messages
  Prevented by: {upgrade: RabbitMQ 4.1 or later}; restarting that node before it becomes leader again
  Follows from: QQ-29
HAZ-76 stall: A forgotten node cannot boot
  When: A node was removed from the cluster while it was down, and is started with its old data
  What: Every boot fails with "inconsistent_cluster"
  Prevented by: wiping its data directory and rejoining it
  Follows from: CLU-4 CLU-21
HAZ-77 stall: A publisher is stuck on the old leader
  When: A publisher is partitioned together with the quorum queue leader for more than 10 s, with 32 publishes unconfirmed
  What: The publisher never gets another confirm, even after the partition heals. New connections work
  Prevented by: {connect_anew: a publisher that reconnects and republishes when confirms stop}; {upgrade: RabbitMQ 4.1 or later}
  Follows from: QQ-30 QQ-14
HAZ-78 stall: Autoheal restarts a node repeatedly
  When: After a partition, the links are restored one at a time, so autoheal first restarts a node on the larger side and then the isolated node
  What: Autoheal restarts the isolated node again a minute later, and often every minute after that, dropping its client connections each time. From 3.11.23 and 3.12.5 on, the restarts usually stop, but a node keeps reporting the partition
  Prevented by: {pause_minority}; restarting the node that still reports a partition, which ends the loop
  Follows from: PAR-2 PAR-16 PAR-23
HAZ-79 stall: An unavailable error queue stops the consumer
  When: A service declares its error queue, or another target, on the channel that it consumes on, and that queue is unavailable
  What: The declaration blocks the channel, or the broker closes it with 404. The service processes nothing, although its own queue is available
  Prevented by: {quorum_queue} as the target; declaring the target once at startup, on a separate channel
  Needs: quorum queues
  Follows from: CLI-22 CLI-6
HAZ-80 loss-by-design: Closing a channel drops its last publishes
  When: Up to RabbitMQ 3.12, a client publishes a burst to a quorum queue and closes its channel or connection without waiting for confirms
  What: The queue drops the last messages of the burst. The client sees a clean close and no error
  Prevented by: {confirms} that are awaited before the close; {upgrade: RabbitMQ 3.13 or later}
  Follows from: QQ-31 QQ-11
HAZ-81 stall: A memory alarm never clears
  When: The WAL of the quorum queues does not fit below the memory watermark, and publishers refill the memory within 20 s of an alarm
  What: The second alarm forces no WAL roll-over, so publishers stay blocked. Before 4.1, even draining the queues does not help
  Prevented by: {smaller_wal}; {more_memory}
  Follows from: MEM-7 MEM-4
HAZ-82 stall: A follower runs out of memory first
  When: An exchange routes each message to several quorum queues
  What: The publisher's node shares the body among the queues, but other nodes hold a copy for each. A node without clients raises the alarm that blocks all publishers
  Prevented by: {smaller_wal}; {more_memory} on every node; one stream instead of the queues
  Follows from: MEM-10 MEM-4
HAZ-83 stall: A restart needs twice the WAL in memory
  When: A node with a large WAL restarts, and its memory limit is below twice the size of that WAL
  What: The node is OOM-killed while it reads the WAL. The next boot finds the same WAL, so the node never comes back
  Prevented by: {smaller_wal}; {more_memory}, which also ends the crash loop
  Follows from: MEM-11 MEM-4
HAZ-84 stall: One unacknowledged message fills the disk
  When: Before RabbitMQ 4.3, a consumer of a quorum queue holds one message while others keep consuming
  What: The queue keeps every later segment although it is nearly empty, until a disk alarm blocks all publishers
  Prevented by: {manual_acks: consumers that settle every message}; {shorter_consumer_timeout: a shorter "consumer_timeout"}; {upgrade: RabbitMQ 4.3}
  Needs: consumer_timeout
  Follows from: DSK-7 DSK-1
HAZ-85 stall: A consumer without a prefetch limit fills the memory
  When: A slow consumer of a classic queue uses manual acknowledgements and no prefetch limit
  What: The whole backlog is delivered and stays in memory until it is acknowledged, so a memory alarm blocks all publishers
  Prevented by: {prefetch_limit}
  Follows from: MEM-15 MEM-1
HAZ-86 stall: A backlog fills the disk
  When: A queue without a length limit has no consumers, or consumers that are too slow
  What: A disk alarm blocks all publishers, including those of other queues, until the backlog is consumed
  Prevented by: {consumer}; {larger_disk: a disk that holds the longest expected backlog}; {byte_limit}
  Needs: overflow modes such as reject-publish
  Follows from: DSK-1 DSK-2 DSK-4
HAZ-87 stall: The WAL fills the volume
  When: The volume has no room for twice the WAL of the quorum queues, which is 512 MiB by default
  What: A disk alarm outlasts the backlog, because it does not roll the WAL over. Or the copy of a full WAL fills the volume in spite of the alarm, and the node fails
  Prevented by: {smaller_wal}; {larger_disk: a larger volume}
  Follows from: DSK-5 DSK-6
HAZ-88 loss: A dropped mirror is promoted
  When: In a partial or asymmetric partition, the leader drops the mirror that it cannot reach, keeps confirming with another, and then pauses or is cut off
  What: The up-to-date mirror crashes, and the dropped one becomes the leader. Every message confirmed since it was dropped is lost, or the whole queue if the crashed mirror restarts first
  Prevented by: {quorum_queue}
  Needs: quorum queues
  Follows from: MIR-54 PAR-14 MIR-23
HAZ-89 loss: A pausing node releases its confirms
  When: With "pause_minority", the leader's node is isolated, and the links return after it has detected the partition but before it has closed its connections
  What: The node confirms everything that it accepted during the partition. It pauses all the same, and discards those messages when it resumes
  Prevented by: {quorum_queue}
  Needs: quorum queues
  Follows from: PAR-40 PAR-10 PAR-9
HAZ-90 loss: An isolated node confirms on a new channel
  When: With "pause_minority", a publisher gets its channel's first confirm from a node that has lost all its peers but has not paused yet. Since 3.12 that lasts 7 to 14 s
  What: The node leads the mirrored queue on its own and confirms the messages. It discards them when it resumes
  Prevented by: {quorum_queue}
  Needs: quorum queues
  Follows from: PAR-41 PAR-10 PAR-9
HAZ-91 loss: A federation link deletes its upstream queue
  When: An exchange's link is reconfigured or loses the Khepri majority, or from 4.1.8 and 4.2.3 its node stops or is drained
  What: The link deletes its queue upstream, with any backlog. Until it is back, the upstream confirms messages that never reach the downstream
  Prevented by: {keep_upstream_queue}
  Follows from: BRK-54 BRK-10 BRK-89 BRK-90
HAZ-92 loss: A shovel uses up the delivery limit of its source
  When: The destination of an "on-confirm" shovel nacks messages, and its source is a quorum queue that counts each requeue towards a delivery limit
  What: The shovel requeues each message and gets it again at once, until the source queue drops it
  Prevented by: {no_delivery_limit}; {dead_letter_exchange}; {larger_limits: more room at the destination}
  Needs: delivery-limit
  Follows from: BRK-53 BRK-41 QQ-24
HAZ-93 loss: Two nodes run the same federation link
  When: After a freeze or a partition of the downstream cluster, the link of a federated exchange starts on one node while it runs on another
  What: A starting link deletes the internal upstream exchange that it takes for unused. If the other link depends on it, the upstream confirms messages that it routes nowhere, until the bindings are back
  Prevented by: a shovel from a durable upstream queue, instead of exchange federation
  Follows from: BRK-54 BRK-10
HAZ-94 stall: A firewall forgets an idle connection
  When: A connection is idle for longer than the idle timeout of a firewall or load balancer, and its heartbeats are off or too far apart
  What: Both ends keep a dead connection. Publishes vanish, and deliveries stay unacknowledged, until heartbeats or TCP give up. A consumer without heartbeats never notices
  Prevented by: {shorter_heartbeat: a heartbeat timeout below the idle timeout}
  Follows from: NET-30 BRK-48 NET-8
HAZ-95 loss: A failover brings back an old policy
  When: A policy raised a length limit or changed dead-lettering after the mirrors had started, and one of them is promoted
  What: The new leader drops the messages above the old limit, even with "reject-publish", and expires messages with the old dead-letter settings
  Prevented by: {quorum_queue}; restarting the nodes of the mirrors one at a time after such a change, before that of the leader
  Needs: quorum queues
  Follows from: MIR-55 BRK-41
HAZ-96 stall: A memory alarm suspends a synchronisation
  When: A mirror synchronises while any node has a memory alarm, as after a restart that was meant to clear it
  What: The queue serves no consumer until the alarm clears, and the mirror stays empty. If the leader fails meanwhile, all messages are lost
  Prevented by: {quorum_queue}; clearing the alarm before a node with mirrors is restarted
  Needs: quorum queues
  Follows from: MIR-56 MIR-28 MIR-29
HAZ-97 loss: A priority queue crashes when its synchronisation is interrupted
  When: "cancel_sync_queue" or a shutdown of the leader interrupts the synchronisation of a queue with messages of several priorities
  What: The leader crashes, and an empty mirror takes over, even after a graceful shutdown
  Prevented by: {promote_when_synced}; letting the synchronisation finish
  Needs: ha-promote-on-failure
  Follows from: MIR-58 MIR-29 MIR-18
HAZ-98 loss: A classic queue of 3.x confirms before the disk has the message
  When: The host loses power, and the queue has version 2, or runs on 3.13 with bodies of 4,096 bytes or more
  What: Unless a mirror takes over, the confirmed messages of up to about 30 s are lost
  Prevented by: {quorum_queue}
  Needs: quorum queues
  Follows from: BRK-88
HAZ-99 loss: A promoted mirror deletes its queue
  When: Before 3.10.14 and 3.11.4, the leader fails just after it began a synchronisation, and a busy mirror has not yet read that request
  What: The mirror is promoted first. It then takes the request for one from a rival leader, and deletes the queue with its messages
  Prevented by: {quorum_queue}; {upgrade}
  Needs: quorum queues
  Follows from: MIR-61 MIR-11
HAZ-100 duplicate: Two routes lead to one queue
  When: A message is routed to two queues, and a shovel or federation link moves one of the copies to the other queue, as when bindings overlap during a migration
  What: That queue delivers both copies, and marks neither as redelivered
  Prevented by: {idempotent_consumer}; pausing the publishers while a binding moves
  Follows from: BRK-5 BRK-53
`;
