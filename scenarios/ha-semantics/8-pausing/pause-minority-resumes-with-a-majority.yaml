# yaml-language-server: $schema=../../scenario.schema.json
name: pause-minority-resumes-with-a-majority
description: >-
  With `pause_minority`, nodes also pause if half of the cluster has stopped, until a majority is back, but they
  still count a peer after `stop_app`.
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2, rabbit3, rabbit4]
cluster_partition_handling: pause_minority
chaos:
  - { at: 2s, rabbitmqctl: stop, on: rabbit4 }
  - { at: 10s, kill: rabbit2, for: 6s }
settle: 20s
matrix:
  chaos.0.rabbitmqctl: [stop, stop_app]
expect:
  other_damage: any
  when:
    stop:
      ends: degraded    # only rabbit4 is missing
      timeline:
        - { event: node_paused, node: [rabbit1, rabbit3], after: 10s, count: 2 }
        - { event: node_resumed, node: [rabbit1, rabbit3], after: 16s, count: 2 }
    stop_app: { timeline: [{ event: node_paused, never: true }] }
