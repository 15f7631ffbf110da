# What is known about the differences between the recordings of upgrades and the simulator; the keys are those of notes.yaml.
everywhere:
  chance:
    - on: ["every message was confirmed"]
      rules: [CLU-22]
      reason: Chance decides whether a message was in flight at the moment that a node closed its connections.
  laboratory:
    - on: ["rabbit[123] rabbit_(up|down) rabbit[123]"]
      reason: Nodes of 4.x on Mnesia write the same news about another node into their log several times.
    - on: ["time of .*"]
      within: 2
      reason: Each node stops when the one before it is up, so the differences of all boots and commands add up.
    - on: ["longest_without_(confirm|delivery) of workload .*"]
      within: 60
      reason: The laboratory ends a client's silence with its last message, the simulator with the time at which the client should stop.
    - on: ["(after|late|c\\d\\d) connection_lost without a word"]
      reason: &retries A client that subscribes to a destroyed queue gets 541 once or twice, and then no answer. When the last member ends, too, the simulator answers 541 again.
  differs:
    - on: ["at the end: rabbit[23] sees running"]
      reason: Real nodes that have lost their metadata (U-29) no longer list themselves as running.
experiments:
  u12-mirroring-policy-refuses-the-new-node:
    chance: &oldest
      - on: ["rabbit[23] queue_promoted ha.*", "at the end: ha.* as rabbit[123] sees it", "hcon consumer_cancelled"]
        rules: [MIR-9, MIR-21]
        reason: The order in which the nodes formed their cluster decides which mirror is the oldest.
  u13-flags-0s-after-the-last-node:
    laboratory:
      - on: ["(confirmed_lost|delivered|delivered_unique|acked)( of .*)?"]
        within: 110
        reason: How many messages are lost depends on the moment at which the queues switch. The two recorded runs show the two extremes.
  u13-flags-30s-after-the-last-node:
    differs: &stall
      - on: [confirm_latency_p99]
        reason: In two of five recorded runs, all publishers waited 1.8 to 4.5 s for confirms while feature flags were enabled. The cause is unknown.
  u13-flags-5s-after-the-last-node:
    differs: *stall
  u16-khepri-while-a-node-is-cut-off:
    laboratory:
      - on: ["time of .*", "(declarations|longest_declaration) of workload .*", "rabbit[123] (node|rabbit_)(up|down) rabbit[123]"]
        within: 300
        reason: With a net_ticktime of 60 s a node notices the cut after 45 to 75 s, and declarations wait until then.
    differs:
      - on: ["at the end: rabbit[123] sees running"]
        reason: The rig that made this recording asked Mnesia for its running nodes, which are one side of a healed partition. The simulator answers as `cluster_status` does, with both sides (CLU-30).
  u17-transient-queue-and-4.3:
    differs:
      - on: ["queue.declare via rabbit1 #1( says)?"]
        reason: The simulator refuses transient non-exclusive queues, as 4.3.0 to 4.3.5 do. The recorded 4.3.6 allows them.
  u21-delivery-limit-of-an-old-queue:
    laboratory:
      - on: [acked, "figure acked", delivered_after_ack, "figure delivered_after_ack"]
        within: 400
        reason: The laboratory counts every answer of a consumer as an acknowledgement, refusals too.
  u23-full-stop-and-start-as-4.2:
    chance: *oldest
    laboratory:
      - on: ["rabbit3 nodeup rabbit1", "live connection_lost .*", "rabbitmqctl status on rabbit1"]
        reason: Three nodes stop and start within a second of each other, and chance decides which is connected first. A tool may or may not find a node ready that waits for other nodes.
  u26-consumers-that-come-while-the-flags-are-enabled:
    chance:
      - on: ["at the end: w\\d\\d as rabbit[123] sees it", "figure nacked"]
        rules: [U-32, U-35]
        reason: Queues that the same node leads switch together. Whether that is before or after a queue's first consumer is luck.
    laboratory:
      - on: ["after connection_lost 320"]
        reason: The publisher's connection hangs behind a destroyed queue, so the real client does not hear that the broker closes it.
      - on: ["rabbitmqctl list_queues on rabbit1", "at the end: state of rabbit1"]
        reason: A hung channel holds up stop_app for three seconds. The recorded start_app came at that very moment, and it does nothing if the application has not stopped yet.
  u31-refused-node-back-to-3.13:
    chance: *oldest
  u3-straight-from-3.13-to-4.3:
    laboratory: &restarted
      - on: ["rabbit[23] node(up|down) rabbit1"]
        reason: The laboratory ended the node that had failed to boot, and started it once more.
  u5-straight-from-4.0-to-4.3:
    laboratory: *restarted
    differs:
      - on: ["(lpub|lcon|qstore|cstore) connection_lost .*"]
        reason: Real 4.0 nodes that have lost their metadata answer one client with 541 and reset the others. In the simulator, all clients get the 3.13 response.
