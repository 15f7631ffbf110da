/**
 * OVR: the processes of a node and how they are scheduled. OVR-7, a list of suggested experiments, is not a rule and is
 * omitted.
 */
export const ovr = `
OVR-1 The processes on a node
  A node consists of processes that each own their state. Every node has one node monitor, one alarm handler and one set of Mnesia servers. Every connection has a reader, and every channel has a channel process and a writer. A classic queue runs as a leader or mirror process, each with its own member of the multicast group.
  rabbit:start/2, rabbit_channel_sup:start_link/1, rabbit_amqqueue_sup:start_link/2, rabbit_mirror_queue_coordinator:start_link/4
OVR-2 Mailboxes are priority queues
  A broker process handles its highest-priority message first, and messages of equal priority in arrival order. On a leader, acks overtake publishes, but new consumers do not. On a mirror, multicast instructions overtake direct publishes. On a channel, confirms overtake everything else. An exit signal from the supervisor overtakes all messages.
  gen_server2:in/2, rabbit_amqqueue_process:prioritise_cast/3, rabbit_mirror_queue_slave:prioritise_cast/3, gm:prioritise_info/3, rabbit_channel:prioritise_cast/3
OVR-3 The life of a mirrored message
  The channel sends the full message to the leader and to every mirror (the direct copy). The leader also sends it around the multicast ring (the ring copy). A mirror confirms once it has both copies, and the publisher gets its confirm once every replica has confirmed.
  rabbit_channel:deliver_to_queues/2, rabbit_classic_queue:deliver/2, rabbit_amqqueue_process:deliver_or_enqueue/3, rabbit_mirror_queue_master:publish/6, gm:handle_msg/2, rabbit_mirror_queue_slave:process_instruction/2
OVR-4 What happens when the leader's node fails
  All processes are notified of the failure at the same time, and then react independently: channels settle their outstanding confirms and resubscribe, ring neighbours wait and record the failure, mirrors decide on a promotion, and the node monitor applies the partition handling strategy.
  cited rules
OVR-5 Which processes can be simulated as one
  A simulator may merge the reader, writer and channel, merge the leader and its coordinator, and treat two laps of the ring as one delivery. It must preserve priorities, ring order, sync cursors and lock waits. It must not merge a replica with its ring member, the two directions of a link, or the tick timers of different nodes.
  composition | inferred
OVR-6 Sources of randomness
  Ring positions, mirror placement under "exactly", election timeouts, reconnection addresses, the "random" locator and tick phases are random. Everything else is determined by state, with ties broken by the byte order of node names.
  composition
`;
