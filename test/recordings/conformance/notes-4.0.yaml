# What is known about the differences between the recordings of RabbitMQ 4.0.5 and the simulator; the keys are those of notes.yaml.
everywhere: {}
experiments:
  w03-pause-minority:
    chance:
      - on:
          - "rabbit[123] (rabbit_down|rabbit_up|nodedown|nodeup|partition_detected) rabbit[123]"
          - "rabbit1 (node_paused|application stopped|application started)"
          - "warehouse consumer_cancelled"
          - "at the end: .*"
        rules: [V40-4]
        reason: The cut ends in the same second in which the cut-off node has failed to reach both other nodes. The node may or may not pause before it sees them again. That decides what the other nodes log, and whether the cluster stays split.
    laboratory:
      - on: ["time of rabbit[123] (partition_detected|rabbit_up) rabbit[123]", "time of rabbit1 application started"]
        within: 1.5
        reason: A real dial that is under way when the cut ends gets through with its next SYN, up to a second later. A simulated dial gets through at once. All later events are shifted as much.
  w20-publisher-on-a-cut-off-leader:
    differs:
      - on: ["at the end: rabbit[123] sees running"]
        reason: The rig that made this recording asked Mnesia for its running nodes, which are one side of a healed partition. The simulator answers as `cluster_status` does, with both sides (CLU-30).
