/** U: upgrades, and clusters whose nodes run different versions. */
export const u = `
U-2 A new version requires the previous version's feature flags
  A node stores its enabled feature flags on disk. If a flag that the new version requires is not enabled, the node exits before touching any data, so the old version can still start.
  rabbit_ff_registry_factory:maybe_initialize_registry/3 | observed
U-4 A node that does not support an enabled flag cannot join
  On boot, a node compares feature flags with a running member. Every flag that is enabled on one of them must be supported by the other.
  rabbit_ff_controller:are_compatible/2, rabbit_db_cluster:check_compatibility/1
U-7 A mirroring policy stops 4.x from joining a 3.x cluster
  Before a 4.x node joins, it asks its peers to disable classic queue mirroring. While any policy has ha-mode, 3.13 nodes refuse and the new node exits. Once it has joined, they reject such policies.
  rabbit_deprecated_features:enable_underlying_feature_flag_cb/1, rabbit_mirror_queue_misc:are_cmqs_used/1 | observed
U-12 Starting a node as 4.x rules out a downgrade
  A 3.13 node cannot be rolled back once it has been started as 4.x, even if that start failed. Started as 3.13 again, it waits 5 min and exits. As 4.x, it starts immediately with all its data.
  rabbit_khepri:wait_for_register_projections/2 | observed
U-21 Enabling a feature flag requires all nodes
  "enable_feature_flag" enables a flag on all members, and does nothing if any member is stopped or unreachable. Flags cannot be disabled.
  rabbit_ff_controller:enable_task/1 | observed
U-25 A feature flag migrates the metadata from Mnesia to Khepri
  Clusters created with 4.1 or earlier use Mnesia until the khepri_db flag is enabled. It cannot be enabled while mirrored queues are in use or the cluster has RAM nodes. Before 4.2, the flag is experimental.
  rabbit_core_ff, rabbit_khepri:khepri_db_migration_enable/1
U-26 Clients barely notice the migration to Khepri
  The members form a Raft cluster and copy the tables online, and the tables are then briefly read-only. Publishing and consuming continue. Declarations, bindings and deletions wait 0.25 to 0.33 s in small clusters, and a declaration can fail with 541 at that moment.
  m2k_cluster_sync:do_sync_cluster_membership/1, m2k_table_copy:do_copy_data/1 | observed
U-28 A failed migration to Khepri is rolled back
  The migration fails if a member is missing or if it makes no progress for 15 s. The tables then become writable again, the flag stays disabled, and the cluster continues with Mnesia.
  m2k_table_copy:handle_migration_records/1 | observed
U-29 One 4.3 node migrates the metadata of the whole cluster
  A booting 4.3 node that finds a cluster on Mnesia migrates all nodes to Khepri. That works for 4.2 nodes, but 3.13 nodes lose their virtual hosts, users and queues, and the new node exits.
  rabbit_khepri:khepri_db_migration_enable1/1, rabbit_db:init/0 | observed
U-32 When a quorum queue upgrades its state machine
  Up to 4.0, a leader switches to the newer state machine as soon as it is elected. Since 4.1, unless it is the only member, it waits until all members support it, and polls those that are not known to be up to date after its election and every 5 s.
  ra_server:determine_if_machine_upgrade_allowed/1, ra_server:tick/1 | observed
U-33 Which member can lead a queue in a mixed-version cluster
  A member does not vote for a candidate that supports a newer state machine version than it does. While one of three nodes is upgraded, an old node therefore leads. Once two are upgraded, an upgraded node can lead.
  ra_server:process_pre_vote/3 | observed
U-35 Channels send new commands to queues that do not support them
  Once the rabbitmq_4.0.0 flag is enabled, channels use a new command format. A quorum queue that still runs the 3.13 state machine confirms such a publish but ignores it, and such a subscription crashes every member, again on each restart. A queue keeps the old state machine for a few seconds after the last node is upgraded, and permanently if a member was removed after the others were upgraded.
  rabbit_fifo:is_v4/0, rabbit_fifo:apply/3, ra_server:handle_info_reply/2 | observed
U-36 A member on an older version stops applying entries
  A quorum queue can switch to a state machine version that one member does not support. That member still stores and acknowledges entries, so it counts towards quorum, but it does not apply them, and consumers on its node receive nothing until the node is upgraded. This happens with leaders on 4.0 or earlier, and after a downgrade.
  ra_server:apply_with/2
U-38 A 4.x leader applies the delivery limit to existing queues
  As soon as a 4.x node leads a quorum queue, the default delivery limit of 20 applies, as it does to new queues. This happens even in a mixed-version cluster, without any feature flag.
  rabbit_quorum_queue:maybe_apply_policies/2 | observed
U-41 Converting a busy version 1 classic queue can empty it
  On its first start as 4.x, a node converts version 1 classic queues. After an unclean shutdown, a queue loses its journal: every message since it was last idle for a few seconds. A shutdown counts as unclean if the node hosted replicas of mirrored queues.
  rabbit_classic_queue_index_v2:recover_index_v1_common/3 | observed
U-61 The limits of the client's own node apply
  In a mixed-version cluster, nodes on 4.1 or later refuse clients that request frames smaller than 8,192 bytes, and 4.x nodes reject messages larger than 16 MiB. Older nodes accept both, wherever the queue leader is.
  rabbit_reader, rabbit_channel:check_msg_size/2
`;

/** U-HAZ: hazards of upgrades. */
export const hazardsOfUpgrades = `
U-HAZ-1 loss: Feature flags are enabled before quorum queues have upgraded
  When: After an upgrade from 3.13, "enable_feature_flag all" runs within seconds of the last node's upgrade, or after a node was forgotten during the upgrade
  What: Quorum queues confirm messages and drop them. The next subscription breaks them permanently, with all their messages
  Prevented by: waiting 30 s after the last node before enabling flags; if a node was forgotten, running "rabbitmq-queues grow" first
  Needs: rabbitmq-queues
  Follows from: U-35 U-32
U-HAZ-2 loss: Nodes restart faster than mirrors synchronise
  When: Mirrored queues use manual synchronisation, and the nodes are restarted back to back
  What: By the second restart, no mirror has the backlog. The queue becomes unavailable ("when-synced") or loses its older messages ("always")
  Prevented by: {sync_automatically} or "sync_queue", plus "rabbitmq-upgrade await_online_synchronized_mirror" before each shutdown
  Needs: rabbitmq-upgrade await_online_synchronized_mirror
  Follows from: MIR-20 MIR-23
  Told as: HAZ-48
U-HAZ-3 loss: The last leader of a mirrored queue does not come back
  When: All nodes of a 3.x cluster with mirrored queues are stopped and restarted as 4.x, except the node that last led the queue
  What: The other nodes erase their replicas on boot, and all of the queue's messages are lost
  Prevented by: {quorum_queue: migrating to quorum queues}, or draining the queues, before the upgrade
  Needs: quorum queues
  Follows from: MIR-49 U-41
  Told as: HAZ-7
U-HAZ-4 loss: Removing mirrors leaves a single replica
  When: Mirroring was removed in preparation for the upgrade, and then a node loses its disk
  What: The node's classic queues are lost with all their messages
  Prevented by: {quorum_queue}; upgrading soon after removing the mirrors; a backup
  Needs: quorum queues
  Follows from: MIR-25 CLU-6
  Told as: HAZ-17
U-HAZ-5 loss-by-design: Publishers without confirms lose messages during a restart
  When: The node of a classic queue restarts, and publishers do not use confirms
  What: The broker drops their messages until the node is back
  Prevented by: {send_again}; {quorum_queue}
  Needs: quorum queues
  Follows from: V40-1
U-HAZ-6 loss: Existing quorum queues get a delivery limit
  When: A 4.x node leads a quorum queue created on 3.13, and a message is requeued more than 20 times
  What: The queue drops the message, or dead-letters it if it has a dead-letter exchange
  Prevented by: {dead_letter_exchange}, or an explicit delivery limit in a policy, before the upgrade
  Needs: delivery-limit
  Follows from: U-38
U-HAZ-7 stall: Retries are no longer counted
  When: An application republishes rejected messages and counts attempts with the "x-death" header
  What: The count stays at one, and the retries never end
  Prevented by: an application-defined retry header
  Follows from: B4-13
U-HAZ-10 loss: A plugin keeps its own Mnesia tables
  When: "khepri_db" is enabled while the delayed message exchange plugin holds messages
  What: The plugin's tables are deleted, along with the messages
  Prevented by: draining and disabling the plugin first
  Follows from: U-26 DM-8
U-HAZ-12 loss: A quorum queue is redeclared while a node is being upgraded
  When: During an upgrade to 4.2 or earlier, a quorum queue is deleted and redeclared under the same name
  What: The node comes back with the old queue's log, and old messages replace new, confirmed ones
  Prevented by: not deleting queues during an upgrade; a new name for the new queue
  Follows from: Q4-40
U-HAZ-13 stall: A required feature flag is not enabled
  When: A feature flag of the old version was never enabled, and a node is started on the next version
  What: The node fails to boot
  Prevented by: "rabbitmqctl enable_feature_flag all" before the upgrade
  Needs: rabbitmqctl enable_feature_flag
  Follows from: U-2
U-HAZ-14 stall: Erlang 26 is installed together with RabbitMQ 3.12
  When: An upgrade from 3.11.16 or earlier to 3.12 also moves from Erlang 25 to 26
  What: Quorum queue members on the new Erlang crash on every snapshot, leaving each queue a member short
  Prevented by: upgrading all nodes to 3.11.17 or later first
  Follows from: U-32
U-HAZ-15 stall: A mirroring policy stops the upgraded node from booting
  When: A policy has ha-mode when the first node is started as 4.x in a 3.13 cluster
  What: The node fails to boot, and can no longer start as 3.13 either
  Prevented by: running "remove_classic_queue_mirroring_from_policies" before stopping the first node
  Needs: the commands for deprecated features
  Follows from: U-7 U-12
U-HAZ-16 stall: Transient queues block the upgrade to 4.3
  When: A transient non-exclusive queue exists, or an application declares one, as Celery does
  What: Nodes on 4.3.0 to 4.3.5 do not boot while the queue exists, and disconnect any client that declares one. 4.3.6 was observed to accept both
  Prevented by: {durable_queue: durable or exclusive queues}; {permitted_features: "deprecated_features.permit.transient_nonexcl_queues = true"} on all nodes before the upgrade
  Follows from: C4-21
U-HAZ-19 stall: The new version rejects the configuration
  When: The configuration has "classic_queue.default_version = 1" or a startup delay, or loads definitions with "ha-mode" on boot
  What: The node fails to boot
  Prevented by: removing these settings before the upgrade
  Follows from: C4-24
U-HAZ-20 stall: Khepri was enabled in 3.13
  When: A 3.13 cluster with "khepri_db" enabled needs to be upgraded
  What: No later version can start on the cluster's data
  Prevented by: staying on Mnesia until 4.2; otherwise, a blue-green migration to a new cluster
  Follows from: U-25
U-HAZ-21 stall: A node is left behind on the old version
  When: A node was forgotten during the upgrade or restored from a backup, and tries to rejoin on the old version after the new feature flags were enabled
  What: The node does not support all enabled flags, so the cluster rejects it
  Prevented by: upgrading every node before enabling the flags; replacing it with a blank node on the new version
  Follows from: U-4 U-21
U-HAZ-22 stall: No member can be elected leader
  When: One of three nodes is upgraded, and the leader's node is stopped next while the third member is lagging
  What: The third member is missing entries, and the upgraded member is too new to get its vote. The queue is unavailable until the stopped node is back
  Prevented by: upgrading leaders last; pausing publishers before the shutdown; quick restarts
  Follows from: U-33
U-HAZ-23 stall: Consumers on the last old node receive nothing
  When: An upgrade to 4.0 or earlier is paused with one node still on the old version, and an upgraded node leads a quorum queue
  What: The old member stops applying entries. Consumers on its node stay connected but receive nothing
  Prevented by: upgrading the last node without delay; upgrading to 4.1 or later
  Follows from: U-36 U-32
U-HAZ-24 stall: The next node is stopped too early
  When: A node is stopped for its upgrade while another is still down or catching up
  What: Quorum queues and streams lose quorum, and with Khepri nothing can be declared
  Prevented by: running "rabbitmq-upgrade await_online_quorum_plus_one" before each shutdown
  Needs: rabbitmq-upgrade await_online_quorum_plus_one
  Follows from: QQ-3
U-HAZ-25 stall: Applications declare queues during the Khepri migration
  When: "khepri_db" is enabled while clients are constantly declaring, binding and deleting
  What: Those requests block until the tables are copied, and some clients are disconnected with 541
  Prevented by: migrating during a quiet period
  Follows from: U-26
U-HAZ-27 stall: A node fails during the Khepri migration
  When: A node is killed or partitioned while "khepri_db" is being enabled
  What: The command fails, and the cluster stays on Mnesia
  Prevented by: making sure that all nodes are up and none is restarting; a backup; running the command again
  Follows from: U-28
U-HAZ-28 stall: The first boot as 4.x is slow
  When: Version 1 classic queues have a large backlog when their node is started as 4.x
  What: The node converts every message before serving clients. A service manager with a short startup timeout keeps killing it
  Prevented by: short queues before the upgrade, and a long startup timeout
  Follows from: U-41
U-HAZ-29 stall: Upgraded nodes reject a client
  When: A client requests 4,096-byte frames, as amqplib did before 0.10.7, or publishes messages larger than 16 MiB
  What: The client only works with old nodes. It fails intermittently until the last node is upgraded, and then always
  Prevented by: upgrading client libraries first; {larger_messages: setting "max_message_size"} on all nodes
  Needs: max_message_size
  Follows from: U-61
U-HAZ-30 stall: A stream consumer stalls after a restart
  When: A node restarts while AMQP 0-9-1 clients read a stream through other nodes
  What: Some of these clients stop receiving messages, without any error
  Prevented by: opening a new channel after each node restart; {connect_anew: a client that reconnects when deliveries stop}
  Follows from: S4-8
U-HAZ-31 stall: An exclusive queue name stays locked while its node restarts
  When: An application uses an exclusive queue with a fixed name in a cluster with Khepri
  What: Declaring it on any other node fails with 405 until its node is back
  Prevented by: server-named queues
  Follows from: C4-10
U-HAZ-32 loss: A node in a 3.13 cluster is started as 4.3
  When: A release series is skipped, and a 4.3 node starts alongside 3.13 nodes
  What: Within 4 s, all nodes lose their virtual hosts, users and queues
  Prevented by: upgrading every node to 4.2 and enabling its feature flags first
  Follows from: U-29
U-HAZ-34 stall: Quorum queues cannot be downgraded
  When: After an upgrade, with no new flags enabled, a majority of nodes is rolled back to the old version
  What: The queues have already switched to the newer state machine. No member can be elected leader, so the queues are unavailable
  Prevented by: rolling forward: all data is available again once a majority runs the new version
  Follows from: U-36 U-33
U-HAZ-35 stall: A node is downgraded after new flags were enabled
  When: A feature flag of the new version is enabled, and a node is started on the old version
  What: The other nodes reject it
  Prevented by: rolling forward, since downgrades are unsupported even before the flags are enabled; a consistent backup of all nodes
  Follows from: U-4
U-HAZ-36 loss: A single node is restored from a backup
  When: A node's disk is restored to its state before the upgrade, while the other nodes have moved on
  What: Its quorum queue members have lost entries that they acknowledged, so the next failure can lose confirmed messages
  Prevented by: rejoining it as a blank node; a consistent backup of all nodes
  Follows from: QQ-27
U-HAZ-37 loss: A killed node is restarted on the next version
  When: A 3.x node with version 1 classic queues is killed and comes back as 4.x
  What: Its classic queues are empty: confirmed persistent messages are lost
  Prevented by: starting the old version and shutting it down gracefully before the upgrade; {longer_grace_period: a grace period that covers the shutdown}; "x-queue-version: 2"; {quorum_queue}
  Needs: quorum queues; queue-version
  Follows from: U-41
U-HAZ-38 loss: A node that hosted mirrors is restarted on the next version
  When: A 3.x node hosted replicas of mirrored queues when it stopped, cleanly or not, and comes back as 4.x
  What: Its other classic queues are empty: confirmed persistent messages are lost
  Prevented by: running "remove_classic_queue_mirroring_from_policies" before stopping the first node
  Needs: the commands for deprecated features
  Follows from: U-41
U-HAZ-39 stall: A rollback is no longer possible
  When: A node that has been started as 4.x is started as 3.13 again
  What: On every start, the node waits 5 min and exits
  Prevented by: rolling forward, since its data is intact for 4.x; rejoining it as a blank node
  Follows from: U-12
`;
