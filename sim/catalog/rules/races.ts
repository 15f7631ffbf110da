/** Rules about lossy links and the races of a partition, and what later versions changed in its handling. */
export const races = `
NET-26 Heavy packet loss acts like a partition
  Ticks and heartbeats share a TCP connection with data, and wait behind any lost packet. Light loss is repaired as soon as a later packet is acknowledged. Under heavy loss, retransmissions and their acknowledgements are lost too, and the backoff grows until a failure detector gives up. New connections suffer the same loss.
  Linux TCP, kernel/dist_util:send_tick/2 | observed
NET-27 Packet loss limits throughput
  TCP shrinks its congestion window after each loss. A connection carries roughly one packet per round trip, divided by the square root of the loss rate, whatever the link's bandwidth. That is about 130 kB/s at 5% loss and a round trip of 50 ms.
  Linux TCP, not RabbitMQ | inferred
MIR-54 A dropped mirror can return to the ring and crash an up-to-date one
  In a partial partition, a mirror can miss the news that the leader has dropped it, and write its own view of the ring to a third node. When the leader goes down, the third node's mirror becomes its neighbour again, receives outdated acknowledgements and crashes. The dropped mirror is then promoted with the messages that it had when it was dropped, unless the crashed one restarts first, as an empty leader.
  gm:last_ack/2, gm:last_pub/2, gm:find_prefix/3, gm:record_dead_member_in_group/5 | observed
PAR-34 The autoheal leader ignores requests unless it lists a partition
  From RabbitMQ 3.11.23 and 3.12.5 on, a leader whose own list of partitioned peers is empty drops every request. That ends endless rounds of restarts, but a partition that only other nodes list is never healed.
  rabbit_autoheal:handle_msg/3 (request_start) | read
PAR-35 A waiting winner can become a loser
  From RabbitMQ 3.11.25 and 3.12.8 on, a node that waits as the autoheal winner restarts when another node announces itself as the winner.
  rabbit_autoheal:handle_msg/3 (winner_is) | read
PAR-36 A forced disconnect skips a peer that is already gone
  From RabbitMQ 3.11.24 and 3.12.7 on, the node monitor blocks new connections for one second only if it is still connected to the peer. A witness that is not busy hears of the disconnect just before it happens, so it blocks too.
  rabbit_node_monitor:disconnect/1 | read
PAR-37 From 4.2 on, a node announces itself on every new connection
  The node monitor tells all connected members that its application runs, with either metadata store. With Mnesia, that also makes nodes that list a partition request autoheal again.
  rabbit_node_monitor:handle_info/2 (nodeup), rabbit_node_monitor:do_notify_node_up/1 | read
PAR-38 From 3.13 on, a stop waits for every connected node
  Before the application closes its listeners, it takes a cluster-wide lock. A peer that is connected but unresponsive therefore delays a pause, and the node keeps serving clients until that peer is declared down.
  rabbit:prep_stop/1, rabbit_ff_controller:wait_for_task_and_stop/0 | read
PAR-39 A stop waits for the node monitor
  The node monitor ends only after the events that are already in its mailbox. While it dials lost peers, a pausing node has closed its connections, but its Mnesia still runs and detects a partition if the links return.
  rabbit_node_monitor:init/1, rabbit_node_monitor:handle_dead_rabbit/2 | observed
PAR-40 Withheld confirms are sent if the links return before the stop
  A channel only asks whether a majority is connected, not whether its node has decided to pause. The pause takes effect when the connections are closed, which can take seconds on a busy host. If the links return first, the channel sends every confirm that it has withheld.
  rabbit_node_monitor:pause_minority_guard/2, rabbit_channel:send_confirms_and_nacks/1, rabbit:do_stop/0 | observed
PAR-41 A new channel on a node without peers sends confirms
  A channel starts out assuming that its node has no peers and may confirm, and evaluates the strategy only when the connected nodes differ from that. So a publisher that reconnects to a node which has lost all its peers, but has not paused yet, gets confirms. The node may discard these messages when it rejoins.
  rabbit_node_monitor:pause_partition_guard/0, rabbit_node_monitor:pause_minority_guard/2 | observed
NET-28 A thawed node reads what departed clients had sent
  The kernels hold about 1 MB for a frozen node. After the thaw, a connection reads these publishes before it sees the close, so republished ones become duplicates. If the node led their quorum queue, the channel usually ends before it hears of the new leader. Before 4.1, the close overtakes the end of a long backlog (BRK-37). Later releases read in small pieces. A confirm that cannot be written ends the reading, after a few or hundreds of publishes, unless amqplib has half-closed the socket. STOMP publishes the whole backlog, and MQTT all before the first PINGREQ.
  rabbit_reader:maybe_resize_buffer/2, rabbit_mqtt_reader:process_received_bytes/2, Linux TCP | observed
V40-7 A channel's first cast to another node waits for that node
  Since 3.10.10 and 3.11.2, every publish and acknowledgement for a classic queue on another node goes through a delegate. Before the first one, the channel asks that node for its number of delegates, without a timeout. While the node is silent, the channel handles nothing else, and mirrors get no copies. If the client gives up meanwhile, only its first publish is sent.
  delegate:invoke_no_result/2, delegate_sup:count/2 | observed
`;
