# yaml-language-server: $schema=../../scenario.schema.json
name: pause-if-all-down-needs-one-listed-node
description: >-
  With `pause_if_all_down`, a node pauses when the last listed node fails, even with `recover: autoheal`, and
  resumes when any of them is back.
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2, rabbit3]
cluster_partition_handling: { pause_if_all_down: { nodes: [rabbit2, rabbit3], recover: autoheal } }
chaos:
  - { at: 2s, kill: rabbit2 }
  - { at: 10s, kill: rabbit3, for: 6s }
settle: 20s
expect:
  ends: degraded    # only rabbit2 is missing
  timeline: [{ event: node_paused, node: rabbit1, after: 10s }, { event: node_resumed, node: rabbit1, after: 16s }]
