/** HAZ4: hazards of 4.3, apart from those of its quorum queues. */
export const haz4 = `
HAZ4-1 loss: A power failure loses confirmed messages
  When: The host of a classic queue loses power, or its operating system crashes
  What: Messages confirmed in the last 30 s or so are lost, and acknowledged messages reappear
  Prevented by: {quorum_queue}
  Follows from: C4-4 C4-5
HAZ4-2 loss-by-design: Publishes to an unavailable queue are silently dropped
  When: Messages are published without confirms to a classic queue whose node is down
  What: The broker routes the messages to the queue and drops them, without the publisher knowing
  Prevented by: {confirms}, with nacked messages republished; {quorum_queue}
  Follows from: C4-9 C4-1
  Told as: HAZ-21
HAZ4-3 loss: A node has not yet seen a new queue or binding
  When: A client declares or binds through one node, and immediately publishes or consumes through another
  What: The second node does not find the queue: it confirms and drops publishes, and consuming fails with 404
  Prevented by: one connection for both declaring and publishing; {mandatory}, with returned messages republished; a retry
  Follows from: K-6 BRK-10
HAZ4-4 loss: A partitioned node routes by stale bindings
  When: Clients publish through a partitioned node, and queues and bindings have since been created on the other side
  What: The new queues receive none of these messages, although every publish is confirmed
  Prevented by: {mandatory}, which only helps if no old binding matches; clients that move away from a node in the minority
  Follows from: K-6 K-11
HAZ4-5 duplicate: One unavailable queue causes duplicates in the others
  When: A message is routed to several classic queues, and the node of one of them is down
  What: The broker nacks the publish although the other queues hold the message. Retrying it creates duplicates in those queues
  Prevented by: {idempotent_consumer}; {quorum_queue}
  Follows from: C4-9
  Told as: HAZ-69
HAZ4-6 stall: Declaring in the minority closes the connection
  When: A client connects to a node that has lost quorum and declares or binds something, as it does on every startup
  What: The client waits 30 s, is disconnected with 541 and tries again, until the partition heals. Even an existing binding is refused
  Prevented by: creating only the missing bindings; {failover: clients that switch nodes after a 541}; {three_or_five_nodes} in separate failure domains
  Follows from: K-4
HAZ4-7 stall: Two of three nodes are stopped
  When: One of three nodes is stopped, and a second node or its application is stopped before the first is back
  What: No metadata can be changed, and a node that is started on its own does not finish booting
  Prevented by: stopping one node at a time, and only when "check_if_node_is_quorum_critical" passes
  Follows from: K-13 K-17 K-36
HAZ4-8 stall: A queue is unavailable until its only node returns
  When: Clients on other nodes use a classic queue whose node was killed or is unresponsive
  What: Publishes are nacked. Declaring or consuming blocks the channel for a minute, or for as long as the node is unresponsive
  Prevented by: {quorum_queue}; one channel per queue; a client-side timeout; {quorum_sessions: quorum queues for MQTT sessions}
  Follows from: C4-8
  Told as: HAZ-48
HAZ4-9 stall: An exclusive queue name stays locked
  When: A client's node crashes, and the client redeclares its exclusive queue under the same name on another node
  What: The declaration fails with 405 until the crashed node is back or forgotten
  Prevented by: server-named queues; {lasting_queue: a non-exclusive queue}
  Follows from: C4-10 K-31
HAZ4-10 stall: A consumer misses the loss of its queue
  When: A classic queue's node fails, and a consumer on another node ignores the cancel notification
  What: The consumer stays connected but receives nothing, even after the queue is back
  Prevented by: {consume_again}, with backoff
  Follows from: C4-11
  Told as: HAZ-57
HAZ4-11 stall: A queue has a record but no process
  When: A classic queue is deleted on a node that has lost quorum, or is declared there and the declaration takes effect later
  What: The cluster lists a queue that has no process, even after the partition heals. Publishes are nacked, and declaring or consuming fails after a minute
  Prevented by: deleting the queue again once quorum is restored, and then redeclaring it
  Follows from: C4-14 K-5
HAZ4-12 loss: An unresponsive queue is deleted
  When: A client or script deletes a classic queue whose node is down, perhaps to redeclare it
  What: The node erases all of the queue's messages when it boots
  Prevented by: never deleting a queue in response to a 404 or a timeout
  Follows from: C4-13
HAZ4-13 loss: Forgetting a node deletes its classic queues
  When: "forget_cluster_node" is run for a node that hosts classic queues
  What: The queues are deleted along with their bindings. Their messages remain on the forgotten node's disk
  Prevented by: starting that node standalone with "force_standalone_khepri_boot", and draining its queues before wiping its disk
  Follows from: K-22 K-23
  Told as: HAZ-18
HAZ4-14 stall: Forgetting a node has no effect
  When: "forget_cluster_node" is run on a leader that is partitioned from the majority
  What: The command reports success and the leader stops listing the node, but it is still a member when the partition heals
  Prevented by: running the command on a node that lists a majority of members as running
  Follows from: K-24
HAZ4-15 loss: Former peers override a rescued node
  When: A node was made standalone with "force_standalone_khepri_boot", and its former peers are started with their old data
  What: The metadata stores crash when they connect, and the older history wins. Declarations made on the rescued node are lost, and its queues become unreachable
  Prevented by: wiping the former peers before starting them
  Follows from: K-19
HAZ4-16 stall: Too few nodes are started
  When: After a full cluster shutdown, only one of three nodes is started, perhaps with "force_boot", which worked in older versions
  What: The node opens no listeners, logs nothing, exits after 5 min and is restarted. "force_boot" reports success but does nothing
  Prevented by: starting a majority of the nodes, in any order
  Follows from: K-16 K-17 K-18
HAZ4-17 duplicate: The last nodes are killed during shutdown
  When: In a full cluster shutdown, the last nodes are given less than a minute to stop
  What: They are killed while waiting for quorum. The next boot takes longer, and every message is flagged as redelivered
  Prevented by: a shutdown timeout of more than a minute
  Follows from: K-34 C4-6
HAZ4-18 stall: A partial partition blocks one node's metadata changes
  When: The link between the metadata store leader and another node fails, while both can still reach the third node
  What: One of the two cannot change metadata until the link is restored, and nothing reports it
  Prevented by: {none: no setting of RabbitMQ}; redundant links; monitoring which leader each node sees ("metadata_store_status")
  Follows from: K-12
HAZ4-19 duplicate: A declaration that timed out takes effect later
  When: A binding or declaration times out on a leader whose followers are down, and then the followers come back
  What: The change takes effect anyway, so a queue receives messages unexpectedly
  Prevented by: checking queues and bindings once the cluster is healthy again
  Follows from: K-5
HAZ4-20 loss: Old definitions are only partly imported
  When: A 3.x export is imported that has "ha-" policies, or queues that 4.3 rejects
  What: The import aborts at the first such policy, before any queue or binding is created. Rejected queues are skipped silently, and their messages are unroutable
  Prevented by: removing such policies and queues from the export; checking the queue and binding counts after the import
  Follows from: C4-22 C4-23
HAZ4-21 stall: A channel's prefetch limit applies per consumer
  When: An application sets a prefetch limit for the whole channel ("global")
  What: The broker accepts the limit but applies it to each consumer, so more messages are unacknowledged than intended
  Prevented by: per-consumer limits; "deprecated_features.permit.global_qos = true" on all nodes, while it is still supported
  Follows from: B4-8
HAZ4-22 stall: A hung consumer holds its messages indefinitely
  When: A consumer of a classic queue hangs but stays connected
  What: Its messages are never redelivered, because "consumer_timeout" does not apply to classic queues
  Prevented by: {quorum_queue}; an alert on unacknowledged messages
  Follows from: B4-10
HAZ4-23 stall: A forgotten node is stuck in a restart loop
  When: A node was forgotten while it was down, and its service manager starts it
  What: The node requests votes but gets none, exits after 5 min and is restarted
  Prevented by: wiping its data directory and rejoining it
  Follows from: K-23 K-16
HAZ4-24 stall: A new node forms its own cluster
  When: A node boots for the first time and cannot reach any of its configured peers
  What: After a few minutes it starts standalone, with the default user and no queues. It never joins on its own, and its clients find no queues
  Prevented by: checking "cluster_status" after adding a node; "join_cluster", which resets the node again
  Follows from: K-20
HAZ4-25 stall: A node restarts while another is unresponsive
  When: A node loses power, freezes or is partitioned, and a second node is stopped or started before "net_ticktime" expires
  What: The second node cannot come back until the first is declared down, so two nodes are unavailable for up to a minute. A node that was told to stop keeps serving until then
  Prevented by: postponing restarts until every node is either responsive or declared down; {lower_net_ticktime}
  Follows from: K-38
HAZ4-26 loss: A partition deletes an exclusive queue under its consumer
  When: With Khepri before RabbitMQ 4.2, the node of an exclusive or other non-durable queue is partitioned until the majority declares it down
  What: The queue and its bindings are gone after the partition. The consumer stays connected and is not cancelled, and new messages are confirmed and dropped
  Prevented by: {lasting_queue}; {upgrade: RabbitMQ 4.2 or later}; {connect_anew}
  Follows from: V40-6 BRK-10
HAZ4-27 loss: A hash ring routes to a deleted exchange
  When: In RabbitMQ 4.3.0 to 4.3.5, an exchange is deleted while it is still bound to a consistent-hash exchange
  What: The share of the deleted exchange is confirmed and dropped. An alternate exchange does not get these messages
  Prevented by: unbinding the exchange before deleting it; {mandatory}
  Follows from: B4-18 BRK-62 BRK-10
HAZ4-28 loss: A returning node deletes a redeclared queue
  When: From RabbitMQ 4.2 on, a non-durable or auto-delete queue ends on a partitioned node, and a client redeclares it before every node has reached the metadata leader again
  What: A node that returns later removes the new queue and its bindings. The consumer is not cancelled, and new messages are confirmed and dropped
  Prevented by: {lasting_queue}; a new queue name per connection, such as a server-generated one
  Follows from: K-39
HAZ4-29 loss: An unresponsive node loses a queue under its consumer
  When: From RabbitMQ 4.2 on, the node of an exclusive or other non-durable queue does not respond for 10 s after two other nodes have connected
  What: The queue and its bindings are deleted. The consumer is not cancelled, and new messages are confirmed and dropped
  Prevented by: {lasting_queue}; {connect_anew}
  Follows from: K-40
`;

/** Hazards of 3.10 that need mirrors, a strategy against partitions, or Mnesia: 4.3 has none of them. */
export const goneIn43: ReadonlySet<string> = new Set([
  'KB-HAZ-3',
  ...[
    3, 4, 5, 6, 7, 8, 9, 11, 12, 13, 14, 15, 16, 19, 37, 41, 47, 49, 51, 52, 53, 54, 60, 61, 63, 65, 70, 71,
    75, 76, 78, 88, 89, 90, 95, 96, 97, 98, 99,
  ].map((number) => `HAZ-${number}`),
]);

/** Hazards of 3.10 that 4.3 still has, and of which there is something else to say there. */
export const otherwiseIn43 = `
HAZ-1
  When: A publisher uses confirms without the mandatory flag, and no binding matches or the queue was deleted
  Prevented by: {binding}; {mandatory}, with returns treated as failures; {alternate_exchange}; {predeclared_queue}
HAZ-2
  When: A classic queue or one of its messages is transient, and the queue's node restarts
  Prevented by: {persistent} in a durable queue; {quorum_queue}
HAZ-10
  When: A network partition separates the publishers of a classic queue from its consumers
  What: Messages pile up in the queue, which only one side can reach
  Prevented by: consumers on several nodes; {quorum_queue}
HAZ-25
  When: A transient queue's node restarts
  What: The queue is deleted when the node is back
  Prevented by: {durable_queue}
HAZ-33
  When: The node that hosts a classic queue is killed
  Prevented by: {idempotent_consumer}; {quorum_queue}
HAZ-34
  Prevented by: {counted_tries}; with a quorum queue, "basic.reject" rather than "basic.nack", because only rejects count towards the delivery limit
HAZ-38
  When: A client misses more than two heartbeats, or holds a quorum queue message for more than 30 min
  What: Its messages are redelivered to other consumers
  Prevented by: {longer_consumer_timeout: a longer "consumer-timeout"}; {steady_heartbeats}; {prefetch_limit: a lower prefetch}; {idempotent_consumer}
HAZ-42
  What: A queue may receive the publishes out of order
HAZ-45
  When: A queue's node stops responding, and has not yet been declared down
HAZ-46
  When: The node that leads the metadata store stops responding
  What: Declarations, bindings and policy changes wait 5 to 12 s for a new leader, and then succeed
  Prevented by: {none}; clients that wait
HAZ-64
  What: The node rejoins as a follower and keeps its classic queues. In the meantime, their consumers on other nodes were cancelled and publishes were nacked
  Prevented by: never suspending a node's VM; {quorum_queue}; {default_net_ticktime}
HAZ-73
  When: After a node was partitioned from several others, the links are restored one at a time. Its application is then restarted
HAZ-59
  Prevented by: {connect_anew}; deeper health checks, such as one that declares a queue
`;
