# What is known about the differences between the recordings of RabbitMQ 3.13.7 and the simulator; the keys are those of notes.yaml.
everywhere:
  chance:
    - on: ["rabbit[123] queue_promoted .*"]
      answers: ["none", "0", "1", "2"]
      rules: [MIR-9, MIR-18]
      reason: The oldest mirror takes over. The age of the mirrors depends on the order in which nodes met when the cluster was formed.
    - on: ["at the end: .* as rabbit[123] sees it"]
      answers: ["master rabbit[123], mirrors \\[[^\\]]*\\], synchronised \\[[^\\]]*\\]"]
      rules: [MIR-9, MIR-18]
      reason: The oldest mirror takes over. The age of the mirrors depends on the order in which nodes met when the cluster was formed.
experiments:
  t05-pause-minority-minority-master-on-3.13:
    chance:
      - on:
          - "rabbit[123] (rabbit_down|rabbit_up|nodedown|nodeup|partition_detected) rabbit[123]"
        rules: [V40-4]
        reason: The cut-off node pauses after it has failed to reach one or both other nodes. The cut ends in the same second as the second dial. The order of the two decides which events are logged.
    laboratory:
      - on: ["time of rabbit[123] .*"]
        within: 9
        reason: As above. A dial takes seven seconds, and only two runs were recorded.
  t13-quorum-delivery-limit-on-3.13:
    laboratory:
      - on: [acked, delivered_after_ack, "figure (acked|delivered_after_ack)( of .*)?"]
        within: 160
        reason: The laboratory's consumer counts a rejection as an acknowledgement. The simulator counts the two apart, as the result format does.
  stream-forgotten-node-on-3.13:
    machine: { timings.cli: "{ median: 2s, p99: 4s }" }
    laboratory:
      - on: [duplicated, "figure duplicated( of events)?", delivered_after_ack, "figure delivered_after_ack"]
        within: 150
        reason: Each consumer of a stream reads all messages. The laboratory counts the second consumer's deliveries as repeats.
