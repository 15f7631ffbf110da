/** K: the metadata store, membership and node life of 4.3. */
export const k = `
K-1 Every member stores all metadata on disk
  Every member stores all metadata on disk, including the records of transient, exclusive and non-durable objects. A non-durable exchange therefore survives a full cluster shutdown. Client connections are known only to the node that they are connected to.
  rabbit_khepri, rabbit_db_exchange:recover/1 | observed | replaces CLU-7
K-2 A metadata change needs a majority
  A change is sent to the leader, and commits once a majority of members have synced it. The reply comes from the member on the caller's node, which has applied the change to its own tables by then.
  khepri_machine:do_process_sync_command/3 | observed | replaces CLU-8
K-3 A metadata change times out after 30 s
  If the leader is gone, the caller looks for a new one five times a second. A member that has no leader holds the request until one is elected, so an election only delays a change. The caller gives up after 30 s.
  khepri_machine:do_process_sync_command/3, ra_server_proc:maybe_redirect/3 | observed | replaces CLU-9
K-4 In the minority, a declaration closes the connection
  On a node in the minority, a new declaration, binding or deletion closes the connection and all its channels with error 541. Existing objects can be redeclared, and messages keep flowing.
  rabbit_amqqueue_process:init_it2/3, rabbit_channel:binding_action/4 | observed | replaces PAR-32
K-5 A change that timed out may still take effect
  A request that reached a leader is in that leader's log. If the leader regains quorum while it is still leader, the change takes effect long after the error was reported. If another leader was elected, the entry is overwritten.
  ra_server:handle_leader/2, ra_server_proc:follower_leader_change/2 | observed
K-6 Reads are local and may be stale
  Routing and all other lookups read the node's own in-memory tables, so a publish through another node can miss a binding that was just confirmed. In a healthy cluster the window is very short. On a partitioned node, it lasts until the partition heals.
  rabbit_khepri:register_projections/0, rabbit_db_binding:match_routing_key/3 | observed | replaces CLU-8
K-8 When a follower starts an election
  A follower starts an election within 100 ms of the leader shutting down gracefully, and within 600 ms of losing the connection to it. An unresponsive leader is suspected by a check that runs every 5 s, after which the follower waits another 5 to 6 s to hear from it.
  ra_server_proc:election_timeout_action/2 | observed
K-9 Metadata store leadership does not move back
  The first node of the cluster is the leader until it goes down. Its successor is the first candidate whose log is sufficiently up to date. A node that comes back becomes a follower.
  ra_server:process_pre_vote/3 | observed
K-10 How long a failover blocks metadata changes
  Changes are blocked for under half a second after the leader shuts down gracefully, for a second after it is killed, and for 5 to 12 s after it stops responding. A request that was sent to the unresponsive leader is not redirected to the new one, and fails after 30 s.
  composition of K-3 and K-8 | observed
K-11 A partitioned leader does not step down
  A partitioned leader still serves reads, but never commits the changes that it accepts. When the partition heals, it sees a higher term and becomes a follower.
  ra_server:handle_leader/2 | observed
K-12 A partial partition leaves one node unable to change metadata
  Suppose the link between the leader and one follower fails, and both can still reach the third node. If metadata is being written, that follower's log falls behind and it gets no votes. If nothing is being written, it is elected, and the old leader is shut out on its next change. Sometimes the third node takes over, and serves all of them.
  ra_server:process_pre_vote/3 | observed | replaces PAR-13 PAR-14 PAR-15
K-13 Stopping the application stops its metadata store member
  The metadata store runs inside the application. After "stop_app" on two of three nodes, the remaining node cannot change any metadata.
  rabbit:do_stop/0, khepri_app:stop/1 | observed | replaces CLU-18 PAR-3
K-14 The log is truncated every 50,000 commands
  A member that needs entries that have been truncated receives a full snapshot. A restarting member first rebuilds its tables from its log.
  khepri_machine:update_projections/2, khepri_machine:restore_projection/3
K-15 Booting needs the metadata store throughout
  Once it has found the leader, a booting node deletes the records left over from its previous run and rewrites those of its queues. It then notifies its peers, and opens its listeners last. Each of these changes needs a majority.
  rabbit:run_prelaunch_second_phase/0, rabbit_khepri:init/1, rabbit_vhost:recover/1 | read | replaces CLU-15
K-16 A booting node waits 5 min for a leader
  A booting node waits for a leader with its listeners closed, and logs nothing. After 300 s, the boot fails with "timeout_waiting_for_leader" and the VM exits.
  rabbit_khepri:setup/1 | observed | replaces CLU-13
K-17 Any majority can start a cluster, in any order
  It does not matter which node stopped last. A single node of a larger cluster never finishes booting on its own.
  rabbit_khepri:setup/1, ra_server:required_quorum/1 | observed | replaces CLU-12 CLU-14
K-18 The old recovery commands no longer work
  "force_boot" reports success but does nothing. "forget_cluster_node --offline" is rejected, and from RabbitMQ 4.0.7 on so is "force_reset". Earlier releases erase the node without telling the other members.
  rabbit_db:force_load_on_next_boot/0, rabbit_db:force_reset/0 | observed | replaces CLU-6 CLU-14 CLU-20
K-19 One member can be forced to run standalone
  "force_standalone_khepri_boot" removes all other members from a node's view of the cluster. The VM must be running, but may still be waiting for a leader. If a former peer is later started with its old data, members crash on both sides.
  rabbit_khepri:force_shrink_member_to_current_member/0 | observed | replaces CLU-20
K-20 A blank node tries peer discovery, and then gives up
  On first boot, a node queries the peers from "cluster_formation" and joins the largest cluster that it finds. If all nodes are blank, the one that started first seeds the cluster. If no peer responds in 31 attempts (9 min if a firewall drops the packets), the node forms its own cluster.
  rabbit_peer_discovery:sync_desired_cluster/3, rabbit_peer_discovery:sort_nodes_and_props/1 | observed | replaces CLU-16
K-21 A node is reset before it joins
  Joining a cluster first resets the node. If the application is running, the command stops it and restarts it afterwards. A majority of the cluster then has to accept the node; if there is none, the node has still lost its data.
  rabbit_db_cluster:join/2, khepri_cluster:join/3 | read | replaces CLU-2 CLU-3 CLU-5
K-22 A forgotten node's classic queues are deleted
  A node can only be forgotten while its application is down. It is removed from its quorum queues and streams, and then from the cluster. Its classic queues are deleted along with their bindings, but a consistent-hash exchange keeps their buckets, and routes that share of its messages nowhere. If its VM is up, it is reset immediately.
  rabbit_khepri:remove_member/1, rabbit_amqqueue:forget_all/1 | observed | replaces CLU-19
K-23 A node that is forgotten while down never finds out
  On its next start, the forgotten node requests votes that it never gets, and exits after 5 min. The messages of its classic queues are still on its disk.
  rabbit_prelaunch_cluster:setup/1 | observed | replaces CLU-4 CLU-21
K-24 Forgetting a node without quorum has no lasting effect
  A leader that has lost quorum reports success as soon as the removal is in its log, and stops listing the node. When the partition heals, the node is still a member.
  ra:remove_member/3 | observed
K-25 A reset leaves the cluster before erasing data
  A majority of members must agree before a node that is being reset can leave. RAM nodes no longer exist, and nodes cannot be renamed.
  rabbit_khepri:reset/0 | read | replaces CLU-5 CLU-6 CLU-27
K-26 An even number of nodes adds no fault tolerance
  A two-node cluster tolerates no failures, three or four nodes tolerate one, and five tolerate two. The survivor of a two-node cluster serves its existing queues but cannot declare new ones.
  ra_server:required_quorum/1 | read | replaces PAR-8
K-30 There is no partition handling strategy
  No node pauses, restarts or reports a partition. "cluster_partition_handling" is accepted, and has no effect in 4.3. Before that, "pause_minority" and "pause_if_all_down" still make channels withhold confirms where the node would have paused (PAR-10). Missing members are pinged every second.
  rabbit_node_monitor:handle_info/2 | observed | replaces PAR-1 PAR-2 PAR-4
K-31 A failed node's queues stay in the metadata
  The records and bindings of a failed node's queues are kept, even for transient and exclusive queues. Those are deleted once the application is back and finds that their processes are dead.
  rabbit_amqqueue:on_node_down/1, rabbit_amqqueue:delete_transient_queues_on_node/1 | observed | replaces CLU-17
K-32 The minority keeps serving its queues
  In the minority, connections and listeners stay open. Queues on each side serve the clients that can reach them, and a node routes by the bindings it had before the partition. Nothing has to be discarded when the partition heals.
  composition of K-6 and K-30 | observed | replaces PAR-5 PAR-9 PAR-33
K-33 What net_ticktime still controls
  "net_ticktime" determines when a classic queue on an unresponsive node is considered down. Its consumers on other nodes are then cancelled and publishes are nacked, while the queue requeues the messages held by consumers on the other side. The metadata store and quorum queues do not wait for the net tick.
  rabbit_classic_queue:handle_event/3 | observed
K-34 The last nodes of a full shutdown take 30 s longer
  When the application stops, it marks each of its classic queues as stopped. If the majority is already gone, that update has to time out before the queues can close.
  rabbit_amqqueue_process:terminate/2 | observed
K-35 Maintenance mode also transfers metadata store leadership
  If a drained node leads the metadata store, it asks a running peer to start an election. Its classic queues stay where they are, and keep serving clients on other nodes.
  rabbit_maintenance:drain/0 | observed | replaces BRK-56
K-36 The metadata store is quorum-critical too
  The pre-upgrade checks treat the metadata store like a quorum queue, so a second node of three may not be stopped even if there are no quorum queues. No check detects that a node is in the minority.
  rabbit_upgrade_preparation:endangered_critical_components/0 | observed
K-37 "cluster_status" does not report partitions
  "cluster_status" lists the members as last known to the node, and lists those that it can reach as running. A partitioned node is simply missing from the running nodes, with no explanation.
  rabbit_khepri:cli_cluster_status/0 | observed
K-38 No node can start or stop while another is unresponsive
  Starting and stopping both take a lock that every node must grant, which an unresponsive node (power failure, partition, freeze) cannot do. A boot therefore stalls, and a stopping node keeps serving clients, until that node is back or "net_ticktime" expires. A killed node does not delay the others.
  rabbit_ff_controller:register_globally/0 | observed
K-39 From 4.2 on, a late removal deletes a redeclared queue
  When an auto-delete or expired queue ends, its node tries to remove the record until it reaches a majority. It removes whichever queue has that name by then, without notifying its process or its consumers. Before 4.2.3, this also holds for exclusive queues. The cleanup after a reconnection does the same if a node's metadata still has the old queue, because a new record starts with the same version number.
  rabbit_amqqueue_process:infinite_internal_delete/3, rabbit_amqqueue:internal_delete/3, rabbit_db_queue:delete_transient/1 | observed
K-40 From 4.2 on, an unresponsive node can lose its transient queues
  Whenever a node connects to another, it checks the non-durable queues of all its connected peers, one after the other. A queue whose node does not answer within 10 s counts as dead, and is deleted with its bindings. Its process and its consumers are not notified.
  rabbit_amqqueue:on_node_up/1, rabbit_process:is_process_alive/1 | observed
K-41 Maintenance mode does not need quorum
  If the maintenance status cannot be written within 30 s, "drain" and "revive" carry on and succeed. A node in the minority therefore still closes its listeners and client connections.
  rabbit_maintenance:drain/0, rabbit_db_maintenance:set/1
K-42 A new binding is checked locally first
  A node checks both ends and the arguments of a binding in its own copy of the metadata. It refuses an invalid binding at once, even without quorum.
  rabbit_db_binding:create/2
`;
