# yaml-language-server: $schema=../../scenario.schema.json
name: pause-minority-resumes-with-a-majority
description: >-
  With `pause_minority`, a node also pauses if its peers have stopped, until a majority is back, but it still
  counts a peer after `stop_app`.
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2, rabbit3]
cluster_partition_handling: pause_minority
chaos:
  - { at: 2s, rabbitmqctl: stop, on: rabbit3 }
  - { at: 10s, kill: rabbit2, for: 6s }
settle: 20s
matrix:
  chaos.0.rabbitmqctl: [stop, stop_app]
expect:
  other_damage: any
  when:
    stop:
      ends: degraded    # only rabbit3 is missing
      timeline: [{ event: node_paused, node: rabbit1, after: 10s }, { event: node_resumed, node: rabbit1, after: 16s }]
    stop_app: { timeline: [{ event: node_paused, never: true }] }
