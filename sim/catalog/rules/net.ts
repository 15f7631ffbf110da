/** NET: Erlang distribution, TCP and failure detection. */
export const net = `
NET-1 The tick interval is a quarter of net_ticktime
  A node checks its connections to peers every net_ticktime / 4, or every 15 s by default. Each node goes by its own value. Nodes with different values stay connected, because their connections are never idle (NET-4), but the one with the lowest value gives up a silent peer first.
  rabbit_prelaunch_dist:do_setup/1, kernel/net_kernel:init/1
NET-2 Any packet proves that the peer is alive
  At each check, a node sends a tick only if it has written nothing to the connection since the previous check. Any packet received counts as activity, even a 64 KiB fragment of a message. After four consecutive checks without activity, the node closes the connection.
  kernel/dist_util:send_tick/2, kernel/dist_util:con_loop/2 | observed
NET-3 An unresponsive peer is detected after 45 to 75 s
  A node closes a connection four to five tick intervals after the last byte arrived. That is 60 to 75 s after a busy link fails, and as little as 45 s after an idle link fails.
  kernel/dist_util:send_tick/2 | read?
NET-4 Inter-node connections are never idle
  Every node sends each connected peer a failure detector heartbeat every 100 ms and a keepalive every 10 s. Both ends therefore receive data constantly and rarely need to send a tick.
  aten/aten_emitter:handle_info/2, rabbit_node_monitor:handle_info/2 (ping_up_nodes)
NET-5 Each node ticks on its own schedule
  A node checks all of its connections at the same moment, so peers that became unreachable together are declared down together. Different nodes check at different moments, and can disagree about a partition for up to one tick interval.
  kernel/net_kernel:handle_info/2 (tick), kernel/net_kernel:ticker_loop/2, kernel/dist_util:send_tick/2
NET-6 Either end may detect an asymmetric partition first
  When traffic is dropped in one direction only, the acknowledgements for the other direction are dropped too. TCP then sends nothing new in either direction, so both nodes time out, each on its own tick schedule.
  Linux TCP, kernel/dist_util:con_loop/2 | observed
NET-7 An undetected partition loses nothing
  Data sent during a short partition waits in buffers, and arrives exactly once and in order when the partition heals. Applications see higher latency, and no node is reported down.
  property of TCP and kernel/dist_util | inferred
NET-8 Traffic resumes some time after the network heals
  TCP first retransmits after the round trip time plus a little over 200 ms, and doubles the wait each time, up to 120 s. So after the network heals, traffic can take about as long as the partition lasted to resume. The net tick may declare the peer down in the meantime.
  Linux TCP, not RabbitMQ | observed
NET-9 How peers detect a node failure
  When a VM is killed, its sockets close immediately. When only the application stops, the VM stays connected. A power failure, a freeze or dropped packets go unnoticed until the net tick times out. A connection reset causes an immediate nodedown at both ends. Packets that have already left a failed node still arrive, so a distant peer misses no more than a near one.
  kernel/dist_util, rabbit_node_monitor:handle_info/2
NET-10 Sending to a node opens a connection
  Sending any signal to a disconnected node starts a connection attempt and waits for it. The attempt fails immediately if the peer refuses it, and after 7 s if packets are dropped. When two nodes connect to each other simultaneously, the attempt from the node with the greater name wins.
  kernel/net_kernel:handle_info/2 (auto_connect), kernel/dist_util:handshake_other_started/1
NET-11 Reconnecting replaces the peer's stale connection
  If only one node has noticed that a connection is dead and reconnects, its peer first drops the old connection. The peer therefore sees a nodedown immediately followed by a nodeup.
  kernel/dist_util:recv_status/1 (alive), kernel/net_kernel (up_pending)
NET-12 Signals are ordered per pair of processes
  Signals from one sender to one receiver arrive in order for as long as the connection lasts. A process's exit notification arrives after all the signals it sent. Signals from an old connection never arrive on a new one.
  Erlang signal semantics (documented), kernel/dist_util | documented
NET-13 Delegates can reorder messages
  A message to several processes on a remote node goes through one of that node's 16 delegates, while a message to a single process is sent directly. Two publishes from one channel can therefore reach a queue in reverse order. This ended with 3.10.10 and 3.11.2 (V40-7).
  delegate:invoke_no_result/2, delegate:group_pids_by_node/1 | observed
NET-14 A full distribution buffer suspends senders
  Once the output buffer of a connection exceeds its limit (128,000 kB), every process that sends over it is suspended until about half has drained. If a sender has opted out of suspension, its message is dropped.
  server start script (+zdbbl), Erlang VM | documented
NET-15 One nodedown triggers many notifications
  When a connection closes, every monitor, link and pending call to that node fires at once, and buffered output is discarded. Different processes are notified in no particular order.
  Erlang VM, kernel/net_kernel | documented
NET-16 "global" does not handle partial partitions
  RabbitMQ 3.10 disables OTP's own prevention of overlapping partitions, so only the node monitor handles partial partitions.
  server start script, rabbit_prelaunch_conf:disable_kernel_overlapping_partitions/0
NET-17 The node monitor pings missing members
  After the first nodedown, a helper process pings every member in turn until all are connected, pausing 1 s between rounds. Each unreachable member adds up to 7 s to a round.
  rabbit_node_monitor:handle_info/2 (ping_down_nodes), rabbit_node_monitor:ping_all/0, kernel/net_adm:ping/1
NET-18 Ordinary traffic also reconnects nodes
  Casts, CLI commands and plugins also open connections, often before the node monitor's pings do. Raft messages never open a connection: they wait for an attempt that is already in progress, and are lost if it fails.
  ra/ra_server_proc:send_rpc/3, aten/aten_emitter (sends to connected nodes only)
NET-19 Any closed connection is a partition, however brief
  Once the sockets have closed, each side has recorded the other as down. The two sides do not merge again, even if they reconnect a millisecond later.
  composition of NET-15, CLU-10 | observed
NET-20 Ports and cookies
  New connections need epmd and the distribution port; established connections do not. Nodes with different cookies reject each other, and to the caller the peer appears to be down.
  rabbit_prelaunch_dist, kernel/dist_util | documented
NET-21 An isolated or frozen node keeps its clients
  Client connections survive the loss of the rest of the cluster, until a heartbeat times out or the node pauses.
  composition | inferred
NET-22 Classic queues have no failure detector of their own
  Classic queues detect a failed peer only when the VM does. Quorum queues use a faster detector and fail over in 5 to 11 s.
  rabbit_fifo:state_enter/2, aten/aten_detector
NET-23 Tick checks accumulate during a connection attempt
  Tick checks are queued while a connection is being established, and all run as soon as it is up. The fifth finds no activity and closes the new connection immediately. On Linux a connection attempt lasts at most 5 s, so this requires a "net_ticktime" of 5 s or less.
  kernel/net_kernel:handle_info/2 (tick), kernel/dist_util:send_tick/2 | observed
NET-24 Global name servers can get out of sync
  The "global" name servers perform a handshake on every new connection. A handshake message meant for a lost connection can arrive on the next one, alongside the correct message. Each side then cancels every exchange that the other starts, and "global:sync" hangs on all nodes until that connection is lost.
  kernel/global:init_connect/6, kernel/global:restart_connect/3 | observed
NET-25 A node that is known through a peer gets no handshake
  When two name servers synchronise, each learns which nodes the other knows and notifies them. It then skips the handshake when those nodes reconnect. If node A loses B and C, and synchronises with B before it reaches C, A may wait for C in "global:sync" until that connection is lost. This happens if C never saw A go down, or if C's message was lost in a failed connection attempt.
  kernel/global:handle_nodeup/2, kernel/global:new_nodes/6, kernel/global:sync_other/2 | observed
NET-29 Connections share a narrow link
  A connection has at most its send buffer of 4 MiB on the way, and the rest of its data waits in the sender. Another connection on the same link therefore waits for at most that much: 3.4 s at 10 Mbit/s. Messages on the same connection wait for all of it.
  Linux TCP (tcp_wmem), not RabbitMQ | documented
NET-30 A firewall silently forgets an idle connection
  After its idle timeout, a firewall, NAT gateway or load balancer drops the packets of a connection, and tells neither end. Heartbeats prevent that if they come sooner. The broker sends two per heartbeat timeout, but it skips the first one after a write, and so do amqplib and the Java and Go clients. The silence after a message can therefore last for the whole timeout. Other AMQP clients are assumed to skip none. Distribution connections are never idle (NET-4), but those that replicate a stream have no heartbeats.
  Linux netfilter, rabbit_heartbeat:heartbeater/3; CLI-26 | observed
NET-31 A socket that nobody reads fills up
  Unread data fills the receive buffer, which starts at 128 KiB and grows with bursts, and then the sender's buffer. A publisher can write about 1.2 MB to a blocked or frozen node before it has to wait, and under 200 kB to a host that does not answer. HAProxy stops reading one side while the other is full, so it only adds the buffers of a second connection.
  Linux TCP (tcp_rmem, tcp_wmem), HAProxy 2.6 | observed
NET-32 The first write to a departed client succeeds
  A reader under flow control or an alarm does not see that its client has closed the socket. The client's host answers the next write with a reset, and discards its send buffer. Only a later write fails and ends the connection; through HAProxy, the third. Until then the reader can publish what its receive buffer holds, so republished messages become duplicates. Native MQTT and AMQP 1.0 connections are modelled to end at the first write, which agrees better with their recordings.
  rabbit_reader:handle_other/2 (send_failed), Linux TCP | observed
NET-33 The broker discards unsent data when it closes a socket
  AMQP listeners have a linger time of zero. A client that was frozen or unreachable gets only what had reached its receive buffer. With automatic acknowledgements, the other deliveries are lost.
  tcp_listen_options in deps/rabbit/Makefile, rabbit_net:fast_close/1
NET-34 A reader takes turns with its channels
  A reader parses a backlog frame by frame while its channels run. Credit from queues and mirrors therefore reaches a channel between those publishes, and not behind all of them.
  rabbit_reader:recvloop/4
NET-35 A half-open connection keeps its consumers
  A device on the way can reset a connection for the client alone, and drop the broker's packets from then on. The client reconnects, but the broker keeps the old connection until it misses the heartbeats, or until TCP gives up on unacknowledged data. Meanwhile the old consumers get deliveries up to their prefetch, stay the single active or exclusive consumer, and exclusive queues stay locked. With automatic acknowledgements, those deliveries are lost.
  Linux TCP, rabbit_heartbeat:start_heartbeat_receiver/4 | observed
`;
