# What is known about the differences between the recordings of RabbitMQ 4.3.6 and the simulator; the keys are those of notes.yaml.
everywhere:
  laboratory:
    - on: ["delivered_out_of_order", "figure delivered_out_of_order"]
      within: 240
      reason: Two consumers read from two sockets. For each message of a backlog, chance decides which socket the client's event loop reads first, and a delivery through another node comes a little later. The simulator treats both sockets alike.
    - on: ["confirm_latency_p99"]
      within: 1
      reason: If the client or the single processor stalls for some hundred milliseconds, the slowest hundredth of the confirms shows it at once.
experiments:
  v05-metadata-leader-cut-off:
    laboratory:
      - on: ["time of queue.bind via rabbit[12] #1"]
        within: 0.7
        reason: A command line tool starts its own Erlang VM at the same instant. Meanwhile a binding took 0.07 to 0.50 s. Two seconds earlier an exchange took 0.04 s at most.
    differs:
      - on: ["(queue|exchange).declare via rabbit2 #[12]( says)?"]
        reason: The majority elects a leader 5 to 10 s after the partition. In one seed of thirty it takes 0.5 s longer, so a declaration still goes to the old leader. All three recorded runs had a new leader by then.
  v23-what-is-refused:
    # Debian's package, which was recorded, permits what RabbitMQ's own denies.
    machine: { config.deprecated_features.permit.transient_nonexcl_queues: "true" }
  v10-poison-message:
    laboratory:
      - on: [acked, "figure acked", delivered_after_ack, "figure delivered_after_ack"]
        within: 400
        reason: The laboratory counts every answer of a consumer as an acknowledgement, refusals too.
  v02-quorum-leader-power-off:
    laboratory:
      - on: [confirm_latency_p99]
        within: 20
        reason: The laboratory counts from a message's first attempt, and the simulator from the latest. 460 messages were first sent to the machine without power, and sent again 24 s later.
  v04-quorum-leader-cut-off:
    laboratory:
      - on: [confirm_latency_p99]
        within: 3
        reason: Data that was sent into the cut arrives with the first retransmission after the cut. Real retransmissions come further apart the longer nothing is answered.
  v06-two-of-three-down:
    differs:
      - on: &comings ["rabbit[1-5] (rabbit_(up|down)|nodeup) rabbit[1-5]", "time of rabbit[1-5] rabbit_(up|down) rabbit[1-5]"]
        reason: &starting The node that connects first is announced once more than its peer. The test rig starts nodes in sequence, and the first always connected first in six recorded runs. The simulator starts both at once, with random boot times.
      - on: ["time of basic.get via rabbit1 #1"]
        reason: The reply arrives once a second member of the queue is back. In one recorded run the queue elected a leader first, at 43.2 s; in the others, the nodes booted up to 1 s slower than in the simulator.
  v12-consumer-timeout:
    laboratory:
      - on: ["time of qhold consumer_cancelled"]
        within: 1.1
        reason: Two consumers begin within 15 ms of each other, and the first to ask gets the first message. The ten seconds of the other consumer begin with its own first message, a second later. In the simulator the consumer on the leader's node is always first.
  v14-long-cut-pause-minority-set:
    differs:
      - on: *comings
        reason: &healing How often a node is announced depends on the order in which links heal. The three recorded runs show only a few orders, while the seeds cover all of them.
  v24-queue-from-a-failed-declaration:
    differs:
      - on: *comings
        reason: *starting
      - on: ["queue.declare via rabbit2 #3"]
        reason: Requests for the dead queue retry every 30 ms. After its deletion, a passive declaration preceded the redeclaration in all three recorded runs. The simulator has them in the opposite order.
      - on: ["queue.declare via rabbit1 #[12] says"]
        reason: Two declarations fail within 20 ms of each other, in the opposite order in the simulator.
  v30-quorum-publisher-on-a-cut-off-leader:
    differs:
      - on: *comings
        reason: *healing
    chance:
      - &anew
        on: ["rabbit[123] (nodedown|nodeup) rabbit[123]"]
        answers: ["1", "2"]
        rules: [NET-11]
        reason: A node that reconnects to one neighbour first can lose a connection once more. In one of five recorded runs it lost the connection to rabbit2. In the simulator it can also lose the connection to rabbit3.
  v31-declaring-around-a-metadata-election:
    chance:
      - on: ["queue.declare via rabbit3 #[1-4]", "queue.declare via rabbit3 #[1-4] says", "time of queue.declare via rabbit3 #[1-4]", "at the end: q[0-9]+ as rabbit[123] sees it"]
        rules: [K-3]
        reason: A declaration from before the election is lost with the old leader and ends after 30 s. A later one is answered. The two other nodes elect a leader 3 to 7 s after the cut, so one to four of the declarations are lost, or none.
      - *anew
    differs:
      - on: *comings
        reason: *healing
  v32-failures-travel-with-dead-letters:
    laboratory:
      - on: [delivered_after_ack, "figure delivered_after_ack"]
        within: 40
        reason: As in v10-poison-message.
  v33-stream-cut-off:
    laboratory:
      - on: &readers [duplicated, "duplicated of st", "figure duplicated( of st)?", delivered_after_ack, "figure delivered_after_ack"]
        within: 2100
        reason: Each consumer of a stream reads all messages. The laboratory counts the second consumer's deliveries as repeats.
      - on: ["confirm_latency_p50"]
        within: 3
        reason: As in v04-quorum-leader-cut-off; nearly half of the messages were sent into the cut.
  v34-dead-letters-and-limits:
    # Boots took this long while other work ran.
    machine: &busy { timings.vm_boot: "{ median: 14s, p99: 19s }" }
    laboratory:
      - on: [acked, "figure acked"]
        within: 400
        reason: As in v10-poison-message.
      - on: [confirmed_lost]
        within: 15
        reason: In one recorded run the node was back just before the last messages died; these two were among the quickest boots.
  v35-consumers-come-and-go:
    machine: *busy
  v37-policies-change:
    machine: *busy
  v38-deleted-during-a-cut:
    differs:
      - on: *comings
        reason: *healing
    chance:
      - on: ["figure (drained_deliveries|delivered|duplicated) of gone"]
        rules: [Q4-40]
        reason: After the new leader has ended, the next leader is either the member with the deleted messages or a member without them.
  v39-everything-killed:
    machine: *busy
    laboratory:
      - on: *readers
        within: 400
        reason: As in v33-stream-cut-off.
      - on: [confirmed_lost]
        within: 30
        reason: &in-turn The laboratory kills one node after the other, within 0.2 to 0.6 s on a busy machine. The simulator kills them at once.
      - on: ["rabbit[123] (nodedown|nodeup|rabbit_up|rabbit_down) rabbit[123]"]
        reason: *in-turn
  v40-alarm-dies-with-its-node:
    machine: *busy
  v41-stop-and-start:
    machine: { timings.app_boot: "{ median: 9s, p99: 12s }", timings.cli: "{ median: 2s, p99: 4s }" }
  v42-two-members-lost-in-turn:
    machine: { timings.vm_boot: "{ median: 7s, p99: 10s }" }
    differs:
      - on: ["delivered.*", "acked", "drained_deliveries.*", "redelivered.*", "confirm_latency_p(50|99)", "rabbit[123] rabbit_(up|down) rabbit[123]"]
        rules: [NET-8, K-38]
        reason: While a host is unreachable, Linux retries about once per second, so it learns within a second of the host's return that the old connection is gone. The simulator keeps backing off, which here delays a booting node by 13 s.
  v43-five-nodes-two-cut-off:
    differs:
      - on: *comings
        reason: *healing
  v45-no-confirms-over-a-cut:
    differs:
      - on: *comings
        reason: *healing
  v47-policy-while-a-node-is-down:
    machine: { timings.vm_boot: "{ median: 9s, p99: 12s }" }
  v48-two-nodes-killed-in-a-row:
    machine: { timings.vm_boot: "{ median: 9s, p99: 13s }" }
    laboratory:
      - on: [confirmed_lost, "figure confirmed_lost( of st)?"]
        within: 900
        reason: No consumer reads the stream, and the laboratory's drain at the end reads no streams. So the laboratory misses all its messages.
  v49-alarm-on-a-node-that-is-cut-off:
    laboratory:
      - on: ["(delivered|delivered_unique|acked|drained_deliveries)( of qq)?"]
        within: 300
        reason: The consumer is always busy. On the busy machine its 20 ms for a message became 25, in the simulator they are 20.
  v50-auto-delete-across-a-cut:
    laboratory:
      - on: [delivered_after_ack, "figure delivered_after_ack"]
        within: 75
        reason: The fanout puts a message into two queues. The laboratory counts the second queue's delivery as one after an acknowledgement.
    differs:
      - on: *comings
        reason: *healing
  v51-restart-without-a-majority:
    machine: { timings.vm_boot: "{ median: 8s, p99: 13s }" }
    laboratory:
      - on: [confirm_latency_p99]
        within: 35
        reason: As in v02-quorum-leader-power-off.
  v52-bindings-during-a-cut:
    differs:
      - on: *comings
        reason: *healing
  v55-one-of-two-nodes-killed:
    machine: &slower { timings.vm_boot: "{ median: 7s, p99: 11s }" }
  v56-exclusive-consumer-fails-over:
    machine: *slower
    laboratory:
      - on: [acked, "figure acked", delivered_after_ack, "figure delivered_after_ack"]
        within: 2400
        reason: As in v10-poison-message.
  v58-power-lost-and-back:
    machine: *slower
    laboratory:
      - on: [confirm_latency_p99]
        within: 18
        reason: As in v02-quorum-leader-power-off.
  v57-what-an-operator-does:
    machine: { timings.vm_boot: "{ median: 9s, p99: 12s }", timings.cli: "{ median: 3s, p99: 4s }" }
  v60-topology-recovery:
    machine: *slower
  v61-streams-in-a-rolling-restart:
    machine: { timings.app_boot: "{ median: 5s, p99: 10s }", timings.cli: "{ median: 3s, p99: 6s }" }
    laboratory:
      - on: [duplicated, "figure duplicated( of st)?", delivered_after_ack, "figure delivered_after_ack"]
        within: 2000
        reason: As in v33-stream-cut-off.
      - on: [unconfirmed_lost, "figure unconfirmed_lost", delivered_out_of_order, "figure delivered_out_of_order"]
        within: 40
        reason: On the busy machine it took 0.2 to 0.8 s until the stream had a new writer, in the simulator 0.03 s.
  v63-declared-while-a-node-is-down:
    machine: *slower
  v64-right-after-a-failover:
    machine: *slower
    laboratory:
      - on: ["(nacked|returned|unconfirmed_lost)"]
        within: 8
        reason: Publishes that waited behind the deletion are refused until the queue's record is gone, which is a matter of a millisecond.
      - on: ["rabbit[23] queue_promoted c", "time of rabbit[23] queue_promoted c"]
        reason: Elections of quorum queues are not compared. But this queue is deleted, so its type is no longer known.
