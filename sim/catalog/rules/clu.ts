/** CLU: membership, the replicated metadata, boot and shutdown. */
export const clu = `
CLU-1 Members, running nodes and alive nodes
  A member is a node in the Mnesia schema. A running node shares a running Mnesia cluster with the node that is asking. An alive node only has a distribution connection to it. Placement and promotion consider running nodes; partition handling strategies consider alive nodes.
  rabbit_nodes:all_running/0, rabbit_node_monitor:alive_nodes/1
CLU-2 A node loses its data when it joins a cluster
  To join a cluster, the application must be running on the target and stopped on the joining node; from 3.13 on, the command stops and restarts it. The joining node loses its queues, messages and definitions, and copies the cluster's metadata.
  rabbit_mnesia:join_cluster/2
CLU-3 When a join fails
  A join fails, each time with a different error, if the application is running on the node (before 3.13), the target is unreachable or has a different cookie, the node is the last disc node of another cluster, only one side lists the other as a member, or the versions are incompatible. Rejoining as an existing member succeeds, with a note that the node is already a member.
  rabbit_mnesia:join_cluster/2, rabbit_mnesia:check_consistency/5, rabbit_feature_flags
CLU-4 A booting node checks that it is still a member
  A booting node queries the members that it can reach. If one of them is running Mnesia and does not list the node, the boot fails with "inconsistent_cluster".
  rabbit_mnesia:check_cluster_consistency/2
CLU-5 Disc nodes and RAM nodes
  A RAM node keeps metadata in memory only and fetches it from a peer at boot, so it cannot start on its own. Both node types store messages on disk.
  rabbit_mnesia:init_db/3, rabbit_table:create_local_copy/2
CLU-6 "reset" and "force_reset"
  "reset" leaves the cluster, which moves or deletes the node's durable classic queues as forgetting it does, and then wipes the node. "force_reset" wipes the node without notifying its peers, so they still list it as a member.
  rabbit_mnesia:reset/0, rabbit_mnesia:force_reset/0
CLU-7 Which metadata survives a full cluster shutdown
  Definitions are stored on disk and survive a full shutdown. The runtime records of queues, exchanges, bindings and ring membership are held in memory and rebuilt on boot. A durable queue can therefore be defined but absent.
  rabbit_table:definitions/0, rabbit_amqqueue:store_queue/1, amqqueue:reset_mirroring_and_decorators/1
CLU-8 Metadata changes are synchronous across running nodes
  Every declaration, binding, policy change, promotion or ring change commits on all running nodes before the caller continues. Reads are local and never block.
  rabbit_misc:execute_mnesia_transaction/1, mnesia_sync:sync/0
CLU-9 An unreachable peer blocks every metadata write
  Until a partition is detected, every metadata transaction waits for the unreachable node, and then restarts without it. Clients see a delay but no error.
  mnesia/mnesia_locker, mnesia/mnesia_tm:check_exit/6, mnesia/mnesia_tm:mnesia_down/1
CLU-10 The two sides of a split-brain never merge
  Nodes that recorded each other as down report an inconsistent database when they reconnect, and stay partitioned until one of them restarts Mnesia. A thawed node may be asked before it has recorded a peer, which then reports nothing. If a third node starts and connects to both, later writes reach both sides.
  mnesia/mnesia_monitor:check_mnesia_down/2, mnesia/mnesia_monitor:detect_inconcistency/2, mnesia/mnesia_recover:log_mnesia_down/1, mnesia/mnesia_schema:announce_im_running/2
CLU-11 A restarting node adopts a peer's metadata
  A restarting node loads all shared tables from a running peer, without merging. Definitions that existed only on this node disappear, and those deleted only on this node come back. A node that starts while connected to both sides of a partition may load some tables from each.
  mnesia/mnesia_controller, mnesia/mnesia_loader:net_load_table/4
CLU-12 When a node may load its own tables
  Without a running peer, a node trusts its own disk only if it was the last to stop. If no node stopped last, the node whose name sorts first loads its tables once all nodes are up.
  mnesia/mnesia_controller:last_consistent_replica/3, mnesia/mnesia_controller:orphan_tables/5
CLU-13 Waiting for tables times out after 300 s
  A node makes ten attempts of 30 s each to reach a peer that is allowed to load the tables first. The boot then fails, and a service manager may retry 10 s later.
  rabbit_table:wait_for_replicated/1, rabbit_table:wait/3
CLU-14 "force_boot" skips the wait once
  After "force_boot", a node loads its own tables on the next boot. Metadata that existed only on other nodes is lost when they rejoin it.
  rabbit_mnesia:force_load_next_boot/0, rabbit_table:force_load/0
CLU-15 The boot sequence
  A node starts Erlang distribution, then Mnesia and its tables. It then recovers its queues, announces itself to its peers and starts plugins. Client listeners open last.
  rabbit:start/2, rabbit_boot_steps:run_boot_steps/1, rabbit_vhost:recover/1, rabbit_node_monitor:notify_node_up/0, rabbit_networking:boot/0
CLU-16 A blank node performs peer discovery
  On first boot, a node joins the first configured peer that responds within ten attempts, half a second apart. If none responds, it starts as a standalone node.
  rabbit_mnesia:run_peer_discovery/0, rabbit_mnesia:join_discovered_peers_with_retries/4
CLU-17 Peers clean up when a node goes down
  When the application goes down on a node, its peers delete the runtime records of its non-mirrored and exclusive queues, ten per transaction. They also clear its alarms and start pinging it. Durable definitions and mirrored queues are left alone.
  rabbit_node_monitor:handle_dead_rabbit/2, rabbit_amqqueue:on_node_down/1
CLU-18 A stopped application is not a nodedown
  Only losing the connection to a peer's VM triggers the partition handling strategy. A stopped application only triggers the cleanup.
  rabbit_node_monitor:handle_info/2, rabbit_node_monitor:handle_dead_node/2
CLU-19 Forgetting a node moves or deletes its queues
  Every durable queue whose leader was on the forgotten node moves to the first stopped node among its recoverable mirrors. If there is none, the queue is deleted.
  rabbit_mnesia:forget_cluster_node/2, rabbit_amqqueue:forget_all_durable/1, rabbit_amqqueue:forget_node_for_queue/3
CLU-20 Forgetting a node while all nodes are stopped
  "forget_cluster_node --offline" runs on a stopped disc node. The mirrors on that node take over the forgotten node's queues, and the node is marked to boot without waiting for peers.
  rabbit_mnesia:remove_node_offline_node/1
CLU-21 A forgotten node cannot simply rejoin
  A forgotten node cannot boot while a former peer is reachable. It has to be reset, which deletes its data, and then join again.
  rabbit_mnesia:check_cluster_consistency/2
CLU-22 The graceful shutdown sequence
  A graceful shutdown first closes listeners and client connections, with code 320. Queues then flush and terminate, and Mnesia stops last. A stuck channel delays the shutdown by 5 s. Pausing and autoheal restarts follow the same sequence.
  rabbit:stop/0, rabbit_reader:handle_other/2 (parent exit)
CLU-23 A graceful shutdown preserves persistent messages
  A graceful shutdown saves the messages, their order and the delivery watermark. Messages that were never delivered are recovered without the redelivered flag. Transient messages are lost.
  rabbit_variable_queue:terminate/2
CLU-24 A crash loses the most recent writes
  A crash discards the publishes and acks that had not reached the disk. All recovered messages are flagged as redelivered.
  rabbit_queue_index:recover/7, rabbit_variable_queue:init/6
CLU-25 Cluster status files
  A node records the members and running nodes on disk, and uses that only to decide which peers to contact at boot.
  rabbit_node_monitor:write_cluster_status/1
CLU-26 Each queue has one policy, applied asynchronously
  A policy change rematches all queues and exchanges in one transaction, and each leader applies the result afterwards. The command notifies the queues in an arbitrary order, and waits for each quorum queue. Of the applicable policies that match, the one with the highest priority wins.
  rabbit_policy:update_matched_objects/3, rabbit_policy:merge_operator_definitions/2, rabbit_policies:merge_policy_value/3, rabbit_queue_type:is_policy_applicable/2
CLU-27 A restarted node has a new identity
  Process IDs from before a restart never equal new ones, and are treated as dead.
  rabbit_mnesia:is_process_alive/1
CLU-28 The younger transaction backs off
  A transaction does not wait for a lock held by an older one. It releases its own locks and retries after 2 to 10 ms, backing off further on each attempt.
  mnesia_locker:can_lock/4, mnesia_tm:restart/9, mnesia_lib:random_time/2
CLU-29 Startup waits for the global name servers
  The database phase of every startup ends with "global:sync". If that call hangs, the application does not start. RabbitMQ's workaround repeats a missing handshake 20 s later. Before 3.10.9 and 3.11.1, it has no effect on Erlang/OTP 25.1 and later, which the simulated nodes run.
  rabbit_mnesia:init/0, rabbit_node_monitor:global_sync/0
CLU-31 How an operator policy combines with a user's
  The lower limit applies, but the wider replication: "all" prevails over "exactly", that over "nodes", and the larger "ha-params" or "target-group-size" over the smaller. For other keys, the operator's value applies. Operators can set "ha-mode" from RabbitMQ 3.11.10 on, and "overflow" from 3.12.7.
  rabbit_policies:merge_policy_value/3, rabbit_mirror_queue_misc:merge_policy_value/3, rabbit_quorum_queue:merge_policy_value/3 | observed
CLU-38 A command ends with its node
  A command line tool only waits for a remote call. If the node's VM ends first, the tool reports at once that the node is down, and exits with 69. What the command had done by then stays done.
  RabbitMQCtl.format_error/3 (badrpc, nodedown) | observed
CLU-39 Node cleanup removes members that peer discovery does not list
  With "only_log_warning = false", each node forgets the unreachable members that its backend does not list, every 60 s. Kubernetes lists the pods with an address, and from 4.1 on only the first pod. From 4.3.7 on, Kubernetes, Consul and etcd only get a warning.
  rabbit_peer_discovery_cleanup:maybe_cleanup/2, rabbit_peer_discovery_k8s:list_nodes/0 | observed
`;
