# yaml-language-server: $schema=../../scenario.schema.json
name: partial-partition-is-made-complete
description: >-
  A node that loses a peer which a third node still reaches disconnects from that node too, or with
  `pause_minority` pauses until it reaches all nodes.
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 8s
cluster_partition_handling: ignore
chaos:
  - { at: 4s, cut: [rabbit1, rabbit2], for: 60s }
settle: 25s
matrix:
  cluster_partition_handling: [ignore, pause_minority]
expect:
  other_damage: any
  when:
    ignore: { ends: partitioned, timeline: [{ event: nodedown, node: rabbit3 }] }
    pause_minority:
      timeline:
        - { event: node_paused, node: [rabbit1, rabbit2] }
        - { event: node_resumed, before: 64s, never: true }
        - { event: nodedown, node: rabbit3, never: true }
