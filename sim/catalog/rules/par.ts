/** PAR: network partitions and the four ways of handling them. */
export const par = `
PAR-1 A partition is only reported after it heals
  During a partition, a peer simply appears to be down. When two nodes reconnect and find that each recorded the other as down, Mnesia logs the partition on each at once. A node lists it, and autoheal acts, only when the node monitor gets to that event. After an intentional disconnect, that can be 7 s later (V40-4).
  mnesia/mnesia_monitor:report_inconsistency/3, mnesia/mnesia_event:handle_system_event/2, rabbit_node_monitor:handle_info/2 (inconsistent_database) | observed
PAR-2 The list of partitioned peers is cleared all at once
  Each node keeps its own list of partitioned peers. It clears the list when an application goes down, but only if the application is down on every listed peer and none of them still shares its metadata. If a third node has reconnected a peer to this node, that peer still shares the metadata while it stops, so the list is kept.
  rabbit_node_monitor:handle_dead_rabbit/2, rabbit_node_monitor:possibly_partitioned_nodes/0
PAR-3 Alive means connected
  Partition handling strategies count a member as alive if the VM is connected to it, whether or not the application is running there.
  rabbit_node_monitor:alive_nodes/1
PAR-4 Strategies only run on nodedown
  A partition handling strategy runs once for each nodedown, and counts the lost peer as absent. Boots, timers and stopped applications never trigger it.
  rabbit_node_monitor:handle_dead_node/2
PAR-5 "ignore" keeps both sides running
  With "ignore", nodes take no action on a partition. Each side promotes its own mirrors and accepts publishes. The split-brain lasts until an operator restarts one side.
  rabbit_node_monitor:handle_dead_node/2
PAR-6 A node without a strict majority pauses
  With "pause_minority", a node stops its application if it is connected to half of the members or fewer. Client connections are closed with code 320, and the VM stays connected to its peers.
  rabbit_node_monitor:majority/1, rabbit_node_monitor:await_cluster_recovery/1
PAR-7 A paused node resumes when it can reach a majority
  On a paused node, a process outside the application pings all members, pausing 1 s per round. It restarts the application as soon as a majority of members are connected, whether or not they are running.
  rabbit_node_monitor:wait_for_cluster_recovery/1
PAR-8 Half is not a majority
  With "pause_minority", an even split pauses every node. In a two-node cluster, losing either node pauses the other.
  rabbit_node_monitor:majority/1
PAR-9 The state of a node after a pause
  A node that resumes adopts the metadata of the running side and rejoins with empty mirrors. Its non-mirrored durable queues recover their persistent messages.
  CLU-12, MIR-23 | read?
PAR-10 A node that is about to pause sends no confirms
  If the VM's connections have changed, a channel re-evaluates the strategy before sending confirms. If the node is in the minority, the channel withholds them.
  rabbit_node_monitor:pause_partition_guard/0, rabbit_channel:send_confirms_and_nacks/1
PAR-11 The minority keeps serving until it detects the partition
  A partitioned node serves its clients until the net tick times out. Publishes to a queue with a mirror on the other side are not confirmed; purely local publishes are.
  MIR-30, PAR-10 | inferred
PAR-12 A staggered partition produces a false majority
  A node can lose the peer that hosts its mirrors first, and another peer later. In between, it still counts a majority and confirms messages that only it holds. Those messages are discarded when it resumes after pausing.
  composition of MIR-30, PAR-6 | observed
PAR-13 Partial partitions are detected through a third node
  A node that loses a peer asks the remaining nodes about it. Any node that still shares a running cluster with the same incarnation of that peer replies that it is not really down. That third node is the witness.
  rabbit_node_monitor:handle_cast/2 (check_partial_partition)
PAR-14 How nodes respond to a partial partition
  A node reacts when a witness can still see a peer that it has lost. With "ignore" and "autoheal", it also disconnects from the witness, for one second. With "pause_minority", it pauses until all members are reachable. With "pause_if_all_down", it disconnects from the witness if it is on a preferred side.
  rabbit_node_monitor:handle_cast/2 (partial_partition), rabbit_node_monitor:upgrade_to_full_partition/1, rabbit_node_monitor:disconnect/1
PAR-15 Three nodes, one broken link
  When the link between two of three nodes fails, the first node to notice either pauses or disconnects from the third node. The second node then stays with the third. If both notice at the same time, both react.
  PAR-13, PAR-14 | observed
PAR-16 When autoheal starts
  A node sends a request to the autoheal leader after a partition event, or when a peer boots while partitions are listed, but only if it can see every member. Failed requests are not retried.
  rabbit_node_monitor:maybe_autoheal/1, rabbit_autoheal:maybe_start/1
PAR-17 "autoheal" does nothing during a partition
  During a partition, both sides serve clients and confirm messages, as with "ignore". Autoheal starts only once they reconnect.
  rabbit_node_monitor:handle_dead_node/2
PAR-18 The autoheal leader is chosen by name
  Autoheal requests go to the member whose name sorts first, whether or not its application is running.
  rabbit_autoheal:leader/0
PAR-19 The autoheal leader first queries every member
  The autoheal leader asks every member which nodes it can see, and refuses to proceed if any member does not respond or is disconnected from another. It uses the replies to work out the partitions.
  rabbit_autoheal:check_other_nodes/1, rabbit_autoheal:all_partitions/2
PAR-20 Which side wins an autoheal
  The side with the most AMQP connections wins. MQTT and STOMP connections do not count, and those of AMQP 1.0 only count from 4.0 on. Ties go to the side with more nodes, and then to the greater node list in Erlang term order. The first node of the winning side coordinates the recovery, and all other sides restart.
  rabbit_autoheal:make_decision/1, rabbit_autoheal:partition_value/1
PAR-21 Autoheal counts connections, not messages
  A smaller side that the clients have moved to wins over a larger one, regardless of how many messages each holds.
  PAR-20
PAR-22 The autoheal protocol
  The autoheal leader appoints the winner, which tells the losers to stop. Once all of them are down, it lets them start again and reports completion.
  rabbit_autoheal:handle_msg/3, rabbit_autoheal:stop_partition/1
PAR-23 The winner waits for Mnesia to stop on every loser
  The winner blocks until Mnesia has stopped on every loser, repeating its request to slow losers once a minute, and then lets them all start together. A loser that has already restarted also receives the repeated request, and restarts again.
  rabbit_autoheal:winner_finish/1, rabbit_autoheal:wait_for_mnesia_shutdown/1
PAR-24 How a loser restarts
  A loser stops its application from a separate process. It starts it again when the winner says so, when the winner goes down, or after one minute.
  rabbit_autoheal:restart_loser/2
PAR-25 What aborts autoheal
  If a node goes down during autoheal, the winner lets the losers start in their current state. The autoheal leader returns to idle if the lost node was the winner, and otherwise keeps waiting.
  rabbit_autoheal:node_down/2, rabbit_autoheal:rabbit_down/2, rabbit_autoheal:abort/2
PAR-26 The losing side's messages are discarded
  A loser adopts the winner's metadata, and its replicas start empty. Messages that the losing side accepted into mirrored queues are lost, confirmed or not.
  CLU-11, MIR-23, MIR-26
PAR-27 Autoheal requires full connectivity
  While any two members cannot see each other, autoheal requests fail and the cluster stays partitioned, as with "ignore".
  PAR-16, PAR-19
PAR-28 "pause_if_all_down" depends on the listed nodes
  A node pauses when it cannot reach any of the listed members, and resumes when it can reach one. The listed nodes themselves never pause for this reason.
  rabbit_node_monitor:in_preferred_partition/2
PAR-29 Listed nodes on different sides
  If the nodes listed for "pause_if_all_down" end up on different sides, each of those sides keeps running. The recovery mode then either leaves the split-brain in place or resolves it with autoheal.
  rabbit_node_monitor:handle_dead_node/2, rabbit_autoheal:enabled/0
PAR-30 "pause_if_all_down" also withholds confirms
  A node that cannot reach any of the listed members withholds confirms, like a node in the minority.
  rabbit_node_monitor:pause_if_all_down_guard/3
PAR-31 Promotion does not wait for the strategy
  Every side promotes a mirror about 100 ms after detecting the partition, even a side that is about to pause.
  MIR-15, PAR-6 | inferred
PAR-32 How each strategy affects clients
  Paused and losing nodes close their connections and listeners. On winning nodes, only consumers of queues whose leader moved are affected. With "ignore", all connections stay open on both sides.
  CLU-22
PAR-33 With "ignore", the split-brain outlasts the partition
  With "ignore", the two sides keep separate metadata after the network heals. A mirrored queue has two leaders, a queue hosted on the other side returns 404, and no new mirror starts across the split.
  CLU-17, MIR-16, rabbit_nodes:all_running/0
PAR-42 Overlapping rounds of autoheal crash the node monitor
  A node that waits as the leader or winner of one round cannot handle the result of another. Its monitor crashes and restarts with an empty list of partitions, and losers that waited for it start again.
  rabbit_autoheal:handle_msg/3, rabbit_node_monitor:init/1 | read?
`;
