# What is known about the differences between the recordings and the simulator. `chance`: the rules leave it open; `real-cluster`: its clients or its
# machine; `differs`: the simulator is wrong, or nobody knows yet; `machine`: what the laboratory's machine cost, as settings of the scenario.
# `on` and `answers` are regular expressions for whole names and whole answers; the first entry that fits speaks.
everywhere:
  chance:
    - on: ["rabbit[123] queue_promoted .*"]
      answers: ["none", "0", "1", "2"]
      rules: [MIR-9, MIR-18]
      reason: The oldest mirror takes over. The age of the mirrors depends on the order in which nodes met when the cluster was formed or came back.
    - on: ["at the end: .* as rabbit[123] sees it"]
      answers: ["master rabbit[123], mirrors \\[[^\\]]*\\], synchronised \\[[^\\]]*\\]", "master rabbit[123]"]
      rules: [MIR-9, MIR-18]
      reason: The oldest mirror takes over. The age of the mirrors depends on the order in which nodes met when the cluster was formed or came back.
    - on: ["rabbit[123] rabbit_(up|down) rabbit[123]"]
      answers: ["none", "0", "1", "2", "3"]
      rules: [CLU-18]
      reason: When a node comes or goes, its announcement races with its monitor. So the event is logged once, twice or not at all.
    - on: ["[\\w-]+ connection_lost (320|without a word)"]
      answers: ["none", "0", "1", "2", "3"]
      rules: [CLU-22]
      reason: If a channel stands still for 3 s, its connection ends without the closing message that the other connections get.
    - on: ["rabbit[123] partition_detected rabbit[123]", "at the end: rabbit[123] reports partitions"]
      rules: [CLU-10]
      reason: A side reports the partition only if the other side has already logged it as down when it asks. That is a race of milliseconds.
    - on: ["autoheal_winner rabbit[123]"]
      answers: ["none", "0", "1"]
      rules: [PAR-20]
      reason: Autoheal names the first node of the winning side in Mnesia's schema. That order depends on how the cluster was formed.
    - on: ["every message was confirmed"]
      rules: [MIR-31]
      reason: Chance decides whether a message was in flight at the moment of the fault.
  laboratory:
    - on: ["delivered_out_of_order", "figure delivered_out_of_order"]
      within: 240
      reason: Two consumers read from two sockets. For each message of a backlog, chance decides which socket the client's event loop reads first, and a delivery through another node comes a little later. The simulator treats both sockets alike.
    - on: ["confirm_latency_p99"]
      within: 1
      reason: If the client or the single processor stalls for some hundred milliseconds, the slowest hundredth of the confirms shows it at once.
    - on: ["delivered_after_ack", "duplicated", "figure (delivered_after_ack|duplicated)( of .*)?"]
      within: 8
      reason: The packet filter cuts link after link within 20 to 140 ms, so acks still arrive on one side and not on the other. The simulator cuts all links at once.
  differs:
    - on: ["rabbit[123] rabbit_(up|down) rabbit[123]"]
      rules: [CLU-18]
      reason: Nodes that start within 0.1 s of each other announce themselves once or twice. This happens less often in the simulator than in the recordings.
    - on: ["time of .*"]
      rules: [NET-17, NET-18]
      reason: The successful reconnection attempt started about 1 s earlier or later than any simulated one, which shifts all later events. Real nodes reconnect after 15 or 16 s (ping rounds of 7 + 7 + 1 or 7 + 1 + 7 + 1 s), depending on which process connects first. The simulator does not always reproduce that order.
experiments:
  v05-metadata-leader-cut-off-on-3.10:
    # These clients waited longer than those of earlier recordings.
    machine: { timings.answer: 5m }
    chance:
      - on: ["queue.bind via rabbit2 #1"]
        rules: [CLU-17]
        reason: The binding and the deletion of the lost node's queues wait for the same moment. Their order decides whether the queue is still there.
    differs:
      - on: ["queue.declare via rabbit1 #4", "queue.declare via rabbit1 #4 says", "time of queue.declare via rabbit1 #4"]
        reason: Declaring a quorum queue in the minority failed in the single recorded run, but succeeds in one seed of twelve. The cause is unknown.
  t01-unmirrored-durable-kill:
    laboratory:
      - on: ["queue.declare via rabbit1 #2"]
        reason: In one run on the busy machine the node had not booted within the eleven seconds before the question was asked.
  t01-unmirrored-power-off:
    machine: &slowBoot { timings.vm_boot: "{ median: 9s, p99: 20s }" }
    laboratory:
      - on: [nacked, unconfirmed_lost]
        within: 30
        reason: On the busy machine the loss of the node was noticed up to half a second after its ticktime was over, with 50 messages a second on their way to it.
      - on: [returned, delivered, delivered_unique, acked]
        within: 150
        reason: Boots took between 4 and 16 s, and every second of a boot moves 50 messages from one figure to the other.
  t01-unmirrored-transient-queue-kill:
    machine: *slowBoot
    laboratory:
      - on: [nacked, unconfirmed_lost]
        within: 30
        reason: On the busy machine a queue fell half a second behind its publisher, and the waiting messages were lost with its node.
  t01-unmirrored-stop-app:
    machine: { timings.cli: "{ median: 1600ms, p99: 4s }", timings.app_boot: "{ median: 4500ms, p99: 7s }" }
    laboratory:
      - on: ["queue.declare via rabbit1 #1"]
        reason: With commands as slow as recorded, some seeds have not stopped the application when the question is asked.
      - on: [returned, drained_deliveries, confirmed_lost]
        within: 120
        reason: The commands took 0.8 to 9.2 s, and every second moves 60 messages from one figure to the other.
  t02-mirrored-master-power-off:
    differs:
      - on: ["time of rabbit[123] (nodeup|rabbit_up) rabbit[123]"]
        rules: [NET-10]
        reason: A powered-off host does not answer ARP, so real connection attempts fail within 3 s and none is pending when it returns. Simulated attempts wait 7 s, and block those of the returning node.
  t03-automatic-sync-kill-master: &lateStarts
    machine: &slowCommands { timings.cli: "{ median: 900ms, p99: 1900ms }", timings.app_boot: "{ median: 1500ms, p99: 8s }", timings.vm_boot: "{ median: 7s, p99: 14s }" }
    laboratory:
      - on: ["rabbit[123] .*", "at the end: state of rabbit1", "at the end: rabbit[123] sees running", "every message was confirmed"]
        reason: The commands that stop and start two nodes at a time took 0.5 to 12.7 s, in any order, and a VM was not booted by the end of some runs.
      - on: ["at the end: .* as rabbit[123] sees it"]
        rules: [MIR-27]
        reason: The laboratory looks before its drain, and the simulator after its drain, when all mirrors are synchronised. Also, an old master that had not booted by the end of a recorded run is no mirror.
  t03-natural-sync-by-draining: *lateStarts
  t03-promote-on-shutdown-always: *lateStarts
  t03-unsynchronised-mirror-kill-master: *lateStarts
  t03-unsynchronised-mirror-stop-app: *lateStarts
  t05-autoheal-long-observation: &autoheal
    chance: &autohealChance
      - on: ["rabbit[123] .*", "autoheal_winner rabbit[123]", "\\w+ (connection_lost|consumer_cancelled).*", "at the end: .*", "figure .*", "every message was confirmed", "queue.declare .*"]
        rules: [PAR-18, PAR-19, PAR-20, CLU-10]
        reason: Autoheal decides on the partitions that it has heard of so far. Three things vary. Either link can heal first, the other link can be back before or after the losers have stopped, and a restarted node can take its tables from either side. They decide which nodes restart, how often, and whether the queue has a living leader in the end.
    laboratory:
      - on: [published, publishes, skipped_while_disconnected, confirmed]
        within: 150
        reason: Each restart of an application and its clients' return took a second or two longer than on an idle machine, at 40 messages a second.
    differs: &autohealDiffers
      - on: [redelivered, confirmed_lost]
        rules: [MIR-48]
        reason: One of five recorded runs promoted a mirror that had kept its messages throughout the partition. Seeds that do the same lose and duplicate about 20 fewer messages.
      - on: [published, publishes, skipped_while_disconnected]
        rules: [PAR-23]
        reason: In one of five recorded runs, autoheal first chose rabbit3 alone and restarted rabbit1, disconnecting its two clients for 3 s. The simulator does so in fewer than one run in fifty.
      - on: ["rabbit[123] .*", "autoheal_winner rabbit[123]", "\\w+ (connection_lost|consumer_cancelled).*", "at the end: .*", "figure .*", "queue.declare .*"]
        rules: [PAR-18, PAR-19, NET-17]
        reason: The recordings contain an outcome that no seed reaches. Real nodes reconnect after 16 s, with the second link 0.2 s later; simulated nodes after 15 s, with the second link 10 ms later. This probably changes autoheal's first decision.
  t05-autoheal-majority-master:
    chance: *autohealChance
    laboratory:
      - on: [delivered, delivered_unique, acked]
        within: 25
        reason: In a third of the runs the queue stays down after the heal, and up to 700 messages are not delivered. Eight seeds can miss these runs, and 60 seeds reach every recorded figure.
    differs: *autohealDiffers
  t05-autoheal-minority-master: { chance: *autohealChance, differs: *autohealDiffers }
  t25-autoheal-restarts-for-ever: { chance: *autohealChance }
  t05-autoheal-decisions: { chance: *autohealChance, differs: *autohealDiffers }
  t05-cut-near-detection:
    chance:
      - on: ["rabbit[123] (partition_detected|partial_partition_detected|nodedown|nodeup) rabbit[123]", "rabbit[123] node_paused", "rabbit[123] application .*", "figure .*", "at the end: .*", "\\w+ connection_lost .*", "every message was confirmed"]
        rules: [NET-5, PAR-12, CLU-10]
        reason: The cut ends while the nodes notice it one after the other. So none, one or both ends of each link may have noticed. If all links are back before rabbit1 counts them, rabbit1 does not pause, and its consumer gets nothing more. That happened in 4 of 11 real runs, since the laboratory's nodes tick together, and happens in one seed of thirty.
    differs:
      - on: ["rabbit[123] (partial_partition_detected|partition_detected) rabbit[123]", "at the end: .*"]
        rules: [PAR-13]
        reason: One of five recorded runs reported a partial partition, because a new connection stalled while a node queried the third node; no seed did. Under load, only one side reports the partition in half of the real runs, while both do in the simulator.
  t05-pause-if-all-down-ignore: &round
    differs: &roundFigures
      - on: [published, publishes, skipped_while_disconnected, confirmed, delivered, delivered_unique, acked, redelivered]
        rules: [NET-17, PAR-7]
        reason: In some recorded runs, the paused node and its clients recovered 1 s later than in any seed. Each client handles 50 messages per second.
  t05-pause-minority-long-recovery:
    machine: { timings.app_boot: "{ median: 1100ms, p99: 4s }" }
    laboratory:
      - on: [confirmed, delivered, delivered_unique, acked, redelivered, unconfirmed_lost]
        within: 60
        reason: On the busy machine the loss of the node was noticed up to half a second after its ticktime was over, with 100 messages a second on their way.
  t05-pause-minority-minority-master:
    laboratory:
      - on: ["rabbit1 .*", "rabbit[23] rabbit_up rabbit1", "at the end: .*"]
        reason: In one of the runs on the busy machine rabbit1 did not come back within the 14 s after the heal.
    differs: *roundFigures
  t05-pause-minority-three-ways:
    chance:
      - on: ["rabbit[123] nodedown rabbit[123]"]
        answers: ["none", "1"]
        rules: [PAR-3]
        reason: A node pauses when it loses the first peer, and may stop its monitor before the monitor hears of the second peer.
    differs:
      - on: ["figure confirmed_lost.*"]
        rules: [BRK-10]
        reason: In one seed of twenty, rabbit2 confirms a few unroutable messages while it is pausing. None of six recorded runs did, which cannot rule out that rate. The cause is unknown.
      - on: [redelivered, unconfirmed_lost, "at the end: .*"]
        rules: [MIR-23, CLU-12]
        reason: In two of three recorded runs, the first node recovered 1 s before the others and served from its own replica. Simulated nodes recover closer together, so the replica on rabbit1 or rabbit2 survives less often.
  t06-two-nodes-pause-minority:
    differs: *roundFigures
  t07-one-way-ignore: &whoNotices
    chance: &noticing
      - on: ["rabbit[123] .*", "\\w+ connection_lost .*", "at the end: .*", "figure .*", "every message was confirmed"]
        rules: [NET-5, PAR-13, PAR-14, PAR-15]
        reason: Both ends of the cut link notice the cut within a quarter of the ticktime. The first node to notice disconnects or pauses. If both notice at once, both do. The laboratory starts its nodes together, so they tick together, and both notice at once more often than in these seeds.
    differs: &noticingDiffers
      - on: ["rabbit[123] .*", "\\w+ connection_lost .*", "at the end: .*", "figure .*"]
        rules: [PAR-14, PAR-15]
        reason: No seed reaches one recorded outcome, which requires both ends to detect the partition within a few milliseconds of each other.
  t07-one-way-pause-minority:
    chance: *noticing
    differs: &pausedLonger
      - on: [published, publishes, skipped_while_disconnected]
        rules: [NET-17, PAR-7]
        reason: In some recorded runs, the paused node and its clients recovered 1 s later than in any seed. Each client handles 50 messages per second.
      - on: ["rabbit[123] .*", "\\w+ connection_lost .*", "at the end: .*", "figure .*"]
        rules: [PAR-14, PAR-15]
        reason: No seed reaches one recorded outcome, which requires both ends to detect the partition within a few milliseconds of each other.
  t07-one-way-mirror-crash:
    # An application needed 0.1 to 0.9 s to stop.
    machine: { timings.app_stop: "{ median: 600ms, p99: 900ms }" }
    chance: *noticing
    differs: *pausedLonger
  t07-partial-ignore: { chance: *noticing, differs: *noticingDiffers }
  t07-partial-pause-if-all-down:
    chance: *noticing
    laboratory:
      - on: [duplicated, delivered_after_ack]
        within: 190
        reason: If both ends notice the cut at once, rabbit3 leads the queue for a second and delivers again the messages that rabbit1 had delivered. The laboratory starts its nodes together, so they tick together. One seed in eight does so by chance.
    differs: *roundFigures
  t07-partial-pause-minority: { chance: *noticing, differs: *pausedLonger }
  t08-freeze-master-autoheal:
    differs:
      - on: [delivered, acked, duplicated, delivered_after_ack, "figure (duplicated|delivered_after_ack).*"]
        rules: [HAZ-64]
        reason: A real node served for 0.26 to 0.40 s after resuming, before autoheal stopped it, because one scheduler had to process the whole client backlog. The simulated node stops after 0.02 to 0.2 s, so it delivers fewer stale messages, and delivers them earlier.
      - on: ["rabbit[123] .*", "autoheal_winner rabbit[123]", "\\w+ connection_lost .*", "at the end: .*"]
        rules: [CLU-10, PAR-24]
        reason: After a freeze under autoheal, the resumed leader restarts and waits for a majority that never contacts it, unless both sides report the partition. It waited in all five runs on the idle machine and in two of five on the loaded one, but it does in only 6 of 30 seeds.
  t08-freeze-master-ignore:
    differs:
      - on: [delivered, acked, redelivered, duplicated, delivered_after_ack, "figure (duplicated|delivered_after_ack).*"]
        rules: [MIR-48]
        reason: The real node took 0.18 s to reconnect after resuming, so its clients' pending messages reached its own consumer before the other side. In the simulator both sides deliver them at once, some through the old leader, which sets the redelivered flag.
      - on: ["at the end: rabbit[23] reports partitions", "rabbit[123] partition_detected rabbit[123]"]
        rules: [CLU-10]
        reason: On the loaded machine, the resumed node had logged its peers as down before they queried it. This never happened on the idle machine.
  t08-freeze-mirror-pause-minority:
    differs:
      - on: ["at the end: rabbit[12] reports partitions", "rabbit[123] partition_detected rabbit[123]"]
        rules: [CLU-10]
        reason: On the loaded machine, the resumed node had logged its peers as down before they queried it. This never happened on the idle machine.
  t08-frozen-node-returns:
    # The application of the woken node needed 1.3 to 2.6 s to stop on the busy machine.
    machine: { timings.app_stop: "{ median: 1900ms, p99: 2600ms }" }
    chance:
      - on: ["rabbit[123] .*", "autoheal_winner rabbit[123]", "at the end: .*", "figure .*"]
        rules: [PAR-19, PAR-20]
        reason: If autoheal decides before it has heard of both links, it takes the woken node for the winning side, as in one seed of eight, and the others restart.
    laboratory:
      - on: [confirmed_lost, "figure confirmed_lost"]
        within: 25
        reason: The woken node goes on confirming for its old queues until its application has stopped, which depends on the load of the machine.
  t08-freeze-quorum-leader:
    differs:
      - on: [confirm_latency_p99]
        rules: [QQ-12]
        reason: The real node took 0.18 s to reconnect after resuming. Its old leader accepted the channel's backlog in that time, and the channel resent it after 10 s. Simulated nodes reconnect in 20 ms, so the old leader redirects the channel at once.
      - on: ["at the end: rabbit[123] reports partitions", "rabbit[123] partition_detected rabbit[123]"]
        rules: [CLU-10]
        reason: On the loaded machine, the resumed node had logged its peers as down before they queried it. This never happened on the idle machine.
  t10-quorum-kill-all-start-all:
    machine: { timings.vm_boot: "{ median: 22s, p99: 28s }" }
    laboratory:
      - on: [unconfirmed_lost]
        within: 50
        reason: On the busy machine one confirm in a hundred took 0.2 to 0.8 s, and the three nodes were killed one after the other within 57 to 75 ms. The messages of that time were in flight, at 100 messages a second.
  t10-quorum-leader-minority-pause-minority:
    machine: { timings.app_boot: "{ median: 1500ms, p99: 5s }" }
    laboratory:
      - on: [unconfirmed_lost]
        within: 20
        reason: This figure counts the messages that are published until the minority's clients are cut off, at 50 a second. On the busy machine the application needed up to 0.4 s more to stop.
  t11-split-brain-not-healed:
    laboratory:
      - on: [drained_deliveries]
        within: 20
        reason: One run published 12 messages fewer, because its clients connected late on the busy machine, and each message is drained from up to two copies.
  t13-reject-dead-letter-cycle:
    laboratory:
      - on: [acked, delivered_after_ack, "figure (acked|delivered_after_ack)( of .*)?"]
        within: 80
        reason: The laboratory's consumer counts a rejection as an acknowledgement. The simulator counts the two apart, as the result format does.
  t13-quorum-delivery-limit:
    laboratory:
      - on: [acked, delivered_after_ack, "figure (acked|delivered_after_ack)( of .*)?"]
        within: 160
        reason: The laboratory's consumer counts a rejection as an acknowledgement. The simulator counts the two apart, as the result format does.
  t12-memory-alarm:
    laboratory:
      - on: [confirm_latency_p50]
        within: 2.5
        reason: On the busy machine the broker needed seconds to store the messages that had waited in the sockets, and new messages waited behind them. The simulator takes in 900 waiting messages within a fifth of a second.
  # Recorded by `watership conform` while seven others worked on the machine (load averages of 15 to 26 on two processors).
  t20-reset-pause-minority:
    chance:
      - on: ["figure nacked( of .*)?"]
        rules: [MIR-15, MIR-21]
        reason: The ring of a pausing node waits 100 ms before it handles the death of its peer, and the node's queues end at about that time. In one of 200 seeds the node promotes its own mirror just before they end. Then the queue has no leader until the node is back.
    machine: &loaded { timings.cli: "{ median: 1500ms, p99: 4s }", timings.app_boot: "{ median: 2500ms, p99: 6s }", timings.vm_boot: "{ median: 8s, p99: 20s }" }
    laboratory:
      - on: &traffic [published, publishes, skipped_while_disconnected, confirmed, delivered, delivered_unique, acked, "delivered of .*"]
        within: 160
        reason: On the loaded machine a paused node took up to 3 s longer to come back, and every second moves 50 messages of each publisher from one figure to the other.
      - on: [unconfirmed_lost]
        within: 20
        reason: On the loaded machine the applications took up to 0.3 s longer to stop after the reset, with 100 messages a second on their way.
      - on: ["rabbit2 partition_detected rabbit1"]
        rules: [CLU-10]
        reason: In one run rabbit2's Mnesia had stopped by the time at which the two were connected again, so that it had nothing to report.
  t20-when-synced-dead-mirror:
    machine: *loaded
    laboratory:
      - on: ["figure drained_deliveries( of .*)?"]
        within: 40
        reason: With the timings of the loaded machine, the third node comes back after the last publish in 2 of 200 seeds, and so holds no messages. In each real run it came back earlier.
  t20-narrow-link-300kbit:
    machine: *loaded
    differs:
      - on: ["rabbit[12] (nodedown|nodeup|partition_detected) rabbit[12]"]
        rules: [NET-2]
        reason: "The second connection closed and reopened once more, for an unknown reason: no messages were resent. The first closed because no complete fragment arrived, as in the simulator."
  t20-delegate-hop:
    laboratory:
      - on: [confirm_latency_p50, confirm_latency_p99]
        within: 3
        reason: One JavaScript process wrote 6000 messages as fast as it could, on a machine that had ten times too much to do.
      - on: [delivered_out_of_order]
        within: 1100
        reason: The order of two publishes depends on the time between them and on how long the hop takes. The simulator's channel publishes every 80 µs, and a sixth of the messages through the delegate are overtaken. With RabbitMQ's own delegates, tried alone, 14 % were overtaken at 80 µs and 49 % at 20 µs. On a machine that had ten times too much to do, like this one, 15 to 72 % were overtaken at 20 to 80 µs.
  t20-watermark-after-restart:
    machine: *loaded
  t20-staggered-cuts:
    machine: *loaded
  t20-peer-vanishes-during-boot:
    machine: *loaded
    laboratory:
      - on: ["drained_deliveries.*", confirmed_lost, "figure (drained_deliveries|confirmed_lost).*", "rabbit[12] application started", "rabbit[12] rabbit_up rabbit[12]"]
        within: 109
        reason: In one run on the loaded machine, rabbit1 had not booted by the end, so its queue could not be drained. The queue was whole when the nodes were asked a little later.
  t20-late-acks:
    machine: *loaded
  t20-abrupt-close:
    differs:
      - on: [unconfirmed_lost, "figure unconfirmed_lost"]
        rules: [BRK-37]
        reason: Each of the three disconnections lost 36 messages in both real runs, split in an unknown ratio between the channel's mailbox and the client library's buffer. The simulated client has no such buffer.
  t20-full-rate-promotion:
    machine: *loaded
    laboratory:
      - on: [delivered_after_ack, duplicated, confirm_latency_p50, confirm_latency_p99]
        within: 150
        reason: Three brokers on the loaded machine could not keep up with 2000 messages a second, mirrored twice. Publishes and acks waited in mailboxes for one to two seconds, and a promoted mirror does not find them there. The comparison still checks that every publish is answered.
  t20-narrow-link-2Mbit:
    machine: *loaded
  t20-cancelled-sync:
    machine: *loaded
  t20-frozen-leader-pause-minority:
    machine: *loaded
    laboratory:
      - on: [delivered, acked, duplicated, delivered_after_ack, redelivered, "(delivered|duplicated) of .*"]
        within: 160
        reason: A woken leader delivers messages again that others have handled meanwhile. Their number depends on how long the leader lives on, which varies by some hundred milliseconds on the loaded machine.
    chance:
      - on: ["rabbit1 (node_paused|application stopped|application started)", "at the end: rabbit[123] sees running", "figure .*"]
        rules: [PAR-4]
        reason: A woken node counts its connections when its monitor handles the loss of the first peer. Usually the other nodes have reconnected by then, and the node never pauses, as in this recording. In one seed of ten they have not, and the node pauses.
  t20-two-nodes-all-paused:
    machine: *loaded
    chance:
      - on: ["queue.declare via rabbit[12] #2"]
        answers: ["200", "404"]
        rules: [PAR-9]
        reason: Each side has logged the other as down. The Mnesia that starts first defines the metadata, and that is a race of milliseconds. One queue survives and the other does not, on either side.
  t20-one-way-pause-if-all-down:
    machine: *loaded
    chance: &firstToNotice
      - on: ["rabbit[123] (partial_partition_detected|intentional_disconnect|nodedown|nodeup|rabbit_down|rabbit_up) rabbit[123]", "figure .*", "at the end: rabbit[123] sees running", "at the end: rabbit[123] reports partitions"]
        rules: [PAR-15, NET-6]
        reason: The first end of the broken link to notice asks the witness and disconnects. The phases of the ticks, or a millisecond, decide which end that is.
  t20-reset-ignore:
    machine: *loaded
    chance: *firstToNotice
  t20-autoheal-three-ways:
    machine: *loaded
    chance: *autohealChance
  t20-narrow-link-700kbit:
    machine: *loaded
    differs:
      - on: ["rabbit[12] .*", "at the end: .*"]
        rules: [NET-2]
        reason: A fragment takes 0.75 s of the allowed 1 s. On the real link, TCP slow start and retransmissions pushed it over the limit, and the nodes declared each other down. The simulator models neither effect on this link, so its nodes stay connected.
  t22-dead-letter-leader-killed:
    chance:
      - on: ["at the end: qq as rabbit[123] sees it"]
        answers: ["down, master rabbit[23]"]
        rules: [QQ-5]
        reason: Random timers decide which of the two remaining members asks for votes first. rabbit2 did in all three runs. (The word before the master is written for classic queues.)
  # Recorded by `watership conform` for the features that no earlier experiment has, while four others worked on the machine (load averages of 6 to 19 on two processors).
  t22-shovel:
    laboratory:
      - on: [confirmed_lost, never_seen, "drained_deliveries( of (quick|careless)@west)?"]
        within: 40
        reason: Heartbeats of 2 s are checked every 2 s, and the third check without a byte ends the link. The times of the checks depend on when the shovel connected, before the scenario begins. Until the link ends, each careless shovel loses 20 messages a second.
  t22-durable-and-persistent:
    laboratory:
      - on: ["rabbit1 application started"]
        reason: The VM took 11 to 17 s to boot on the busy machine, and in one run its application was up only after the end at 30 s, a moment before the drain.
  t22-temporary-queues:
    laboratory:
      - on: ["queue.declare via rabbit1 #[234]( says)?"]
        reason: Three connections each ask a question at the same time. The questions are told apart by the order of their answers, which is chance on a real machine. In each run two found no queue and one found it, as in the simulator.
  t23-busy-link:
    laboratory:
      - on: [confirm_latency_p50, confirm_latency_p99]
        within: 8
        reason: All clients wait for TCP's next try over the cut link. The kernel begins with 0.2 s plus the delay that it measured on the full link, and doubles that eight times. So the real try came some 56 s after the cut. The simulator begins with 0.2 s and comes to 51 s.
    differs:
      - on: ["delivered of workload (near|far)"]
        rules: [NET-14, BRK-27]
        reason: The consumers share the backlog differently once the link recovers. The remote consumer received half in the recordings; in the simulator it usually stops at the limit of unsent messages, and the local consumer takes the rest.
  # The t24 ones: recorded by `watership conform` while others worked on the machine (load averages of 5 to 15 on two processors). All from t24-two-of-three-killed
  # on were simulated before.
  t22-frozen-destination:
    laboratory:
      - on: [confirmed_lost, never_seen]
        within: 15
        reason: A real busy channel handles a slightly different number of publishes in each time slice. The simulator's slices are all equally long.
  t24-disk-alarm:
    machine: *loaded
    laboratory:
      - on: [unconfirmed_lost, never_seen]
        within: 20
        reason: This figure counts the messages that the blocked publisher writes until its node's application stops, at 10 a second. The two commands before the stop took up to 6 s on the busy machine.
  t24-two-of-three-killed:
    machine: *loaded
    chance:
      - on: ["at the end: qq as rabbit[123] sees it"]
        rules: [QQ-5]
        reason: Random timers decide which of two members asks for votes first.
      - on: ["rabbit3 nodedown rabbit[12]"]
        rules: [PAR-3]
        reason: A node pauses when it loses the first peer, and may stop its monitor before the monitor hears of the second peer.
      - on: ["figure (confirmed_lost|never_seen)"]
        answers: ["some", "zero"]
        rules: [CLU-17, BRK-10]
        reason: Two nodes come back at once. Mostly the record of the queue with the dead leader is deleted before the publisher is back, and messages are confirmed but routed nowhere. Now and then they are refused instead, and sent again.
    laboratory:
      - on: [confirm_latency_p99]
        within: 12
        reason: In this recording the laboratory counted from a message's first attempt; the simulator, and the later recordings, count from the latest.
  t24-partition-then-kill:
    machine: *loaded
    chance: &eitherMirror
      - on: ["figure (confirmed_lost|never_seen|unconfirmed_lost)"]
        rules: [MIR-9, MIR-18]
        reason: The oldest mirror took over, and the age of the mirrors depends on how the cluster was formed. If that mirror's node is killed later, the other mirror continues with all its messages.
    laboratory:
      - on: &booting ["rabbit[123] (nodeup|rabbit_up) rabbit[123]", "rabbit[123] application started", "at the end: .*"]
        reason: A VM took 8 to 22 s to boot on the busy machine. In some real runs, and in some seeds with the same timings, it was not up by the end.
  t24-one-way-autoheal:
    machine: *loaded
    chance:
      - on: ["rabbit[123] (node_restarting|application started|application stopped|rabbit_down rabbit[123])", "autoheal_winner rabbit[123]", "\\w+ connection_lost 320", "at the end: .*"]
        rules: [PAR-19, PAR-20, PAR-21]
        reason: The winning side and its named node depend on which nodes have noticed the cut, and which links are back, at autoheal's first decision.
      - on: ["rabbit[123] (nodedown|nodeup) rabbit[123]"]
        answers: ["1", "2"]
        rules: [NET-23]
        reason: The dial that reconnects waits some 5 s for its first answer. If the ticker checks five times meanwhile, the new connection ends at once and a second connection follows. With a check every 1.25 s, that depends on the ticker's phase.
  t24-clients-in-minority:
    machine: *loaded
  t24-exactly-2-leader-stopped:
    machine: *loaded
    laboratory:
      - on: *booting
        reason: A VM took 8 to 22 s to boot on the busy machine. In some real runs, and in some seeds with the same timings, it was not up by the end.
  t24-quorum-minority-autoheal:
    machine: *loaded
    chance: *autohealChance
    differs: *autohealDiffers
  t24-quorum-follower-frozen:
    differs: &wokenReports
      - on: ["at the end: rabbit[123] reports partitions", "rabbit[123] partition_detected rabbit[123]"]
        rules: [CLU-10]
        reason: On the loaded machine, the resumed node had logged its peers as down before they queried it. This never happened on the idle machine.
  t24-returned-in-partition:
    chance:
      - on: ["stays channel_closed 404: .*"]
        rules: [NET-5]
        reason: Chance decides whether rabbit2 or rabbit3 notices the loss first. That node tells its consumer some six seconds later than the other node does. The other node's consumer asks once a second from then on.
  t24-freeze-mirror-autoheal:
    machine: { timings.app_stop: "{ median: 260ms, p99: 400ms }" }
    chance:
      - on: ["autoheal_winner rabbit[13]"]
        rules: [PAR-20]
        reason: Autoheal may name either node of the unbroken side as the winner, by the order of Mnesia's schema.
      - on: ["rabbit[123] .*", "autoheal_winner rabbit[123]", "at the end: .*", "figure .*"]
        rules: [PAR-19, PAR-20]
        reason: If autoheal decides before it has heard of both links, it takes the woken node and one other for the winning side, as in one seed of eight.
    differs: *wokenReports
  t24-rolling-restart-pause-minority:
    machine: *loaded
  t24-definitions-diverge:
    machine: { timings.cli: "{ median: 1500ms, p99: 4s }", timings.app_boot: "{ median: 7s, p99: 13s }" }
    laboratory:
      - on: ["queue.declare via rabbit1 #[45]( says)?"]
        reason: The application took 6 to 13 s to start on the busy machine. In one run it was not up yet when the questions were asked.
  t24-quorum-without-majority:
    machine: *loaded
    chance:
      - on: ["at the end: qq as rabbit[123] sees it"]
        rules: [QQ-5]
        reason: Random timers decide which of two members asks for votes first.
  t24-listed-node-dies:
    machine: *loaded
    chance:
      - on: ["rabbit1 application started", "at the end: state of rabbit1"]
        rules: [NET-25]
        reason: When rabbit1 boots, rabbit2 and rabbit3 are still cut from each other, but rabbit3 has heard of rabbit2. If rabbit1 agrees with rabbit3 before it is connected to rabbit2, it does not greet rabbit2 and waits for it without end. Which connection is first is a race.
      - on: ["at the end: ha.q as rabbit[123] sees it", "figure drained_deliveries( of ha.q)?"]
        rules: [CLU-12, NET-25]
        reason: All three nodes start at about the same time, and the first Mnesia decides which copy stays. If rabbit1 is first and waits for rabbit2 without end, the queue has no leader.
      - on: ["rabbit[123] (nodeup|rabbit_up) rabbit[123]"]
        rules: [CLU-18]
        reason: A node that pauses just as another node comes up may or may not log that node.
  t24-two-and-two:
    machine: *loaded
    chance:
      - on: ["rabbit[1234] rabbit_(up|down) rabbit[1234]"]
        rules: [CLU-18]
        reason: When a node comes or goes, its announcement races with its monitor. So the event is logged once, twice or not at all.
      - on: ["at the end: .*", "figure .*"]
        rules: [MIR-9, MIR-23, CLU-12]
        reason: All four nodes start at about the same time, and a race decides which copy the others adopt.
      - on: ["rabbit[1234] nodedown rabbit[1234]"]
        rules: [PAR-3]
        reason: A node pauses when it loses the first peer, and may stop its monitor before the monitor hears of the second peer.
    differs:
      - on: ["at the end: ha.q as rabbit[1234] sees it"]
        rules: [MIR-9, MIR-23]
        reason: All four nodes start at about the same time, and a race decides whose replica the others adopt. A few seeds do not reach every outcome.
  t24-power-off-during-sync:
    machine: *loaded
    laboratory:
      - on: *booting
        reason: A VM took 8 to 22 s to boot on the busy machine. In some real runs, and in some seeds with the same timings, it was not up by the end.
  t24-two-cuts-autoheal:
    machine: *loaded
    chance: *autohealChance
    differs: *autohealDiffers
  # Recorded once each, on a busy machine, to see what RabbitMQ 4.3 does otherwise.
  v04-quorum-leader-cut-off-on-3.10: &retransmission
    laboratory:
      - on: [confirm_latency_p99]
        within: 6
        reason: Data that was sent into the cut arrives with the first retransmission after the cut. Real retransmissions come further apart the longer nothing is answered. The recorded retransmission came 4 s later than the simulator's.
  v06-two-of-three-down-on-3.10:
    machine: { timings.vm_boot: "{ median: 20s, p99: 21s }" }
    laboratory:
      - on: [confirm_latency_p99]
        within: 15
        reason: Both nodes needed 20 s to boot, and every message waits for them.
      - on: ["rabbit3 nodedown rabbit2"]
        reason: The laboratory kills both nodes within half a second, and the second node still logs the loss of the first. The simulator kills them at once.
    differs:
      - on: ["basic.get via rabbit1 #1", "time of basic.get via rabbit1 #1"]
        reason: The test rig's client waits indefinitely, here 39 s until quorum returns. The simulated client times out after 15 s.
  v07-rolling-restart-on-3.10:
    machine: { timings.app_boot: "{ median: 4s, p99: 7s }" }
    laboratory:
      - on: [returned, delivered, delivered_unique, acked, "delivered of cq"]
        within: 150
        reason: The applications took 2 to 7 s to start, and every second moves 20 messages from one figure to the other.
  v09-classic-home-node-down-on-3.10:
    machine: { timings.vm_boot: "{ median: 26s, p99: 27s }" }
  v10-poison-message-on-3.10:
    laboratory:
      - on: [acked, "figure acked", delivered_after_ack, "figure delivered_after_ack"]
        within: 400
        reason: The laboratory counts every answer of a consumer as an acknowledgement, refusals too.
      - on: [delivered, redelivered, "delivered of (classic|plain|withdlx)"]
        within: 300
        reason: Consumers held each message for 75 to 100 ms on the busy machine, not for the 50 ms that the scenario says.
  v24-queue-from-a-failed-declaration-on-3.10:
    laboratory:
      - on: [confirmed_lost, "figure confirmed_lost"]
        within: 60
        reason: The queue is deleted with its 59 messages; from outside they look lost.
    differs:
      - on: ["queue.declare via rabbit1 #[123]", "time of queue.declare via rabbit1 #[123]"]
        reason: Without a majority, the real broker refused to declare a quorum queue after 15.2 s. The simulated client times out after 15 s.
