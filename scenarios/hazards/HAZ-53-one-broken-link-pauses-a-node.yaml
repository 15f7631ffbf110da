# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-53-one-broken-link-pauses-a-node
description: >-
  HAZ-53. In a three-node cluster, only the link between two nodes fails, so each still sees a majority. But the first
  to notice asks the third node, which can still see the lost peer. It concludes that this is a partial partition, and
  pauses (PAR-13, PAR-15). With `ignore`, no node pauses.
rabbitmq: "3.10"
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 4s
cluster_partition_handling: pause_minority

chaos:
  - { at: 2s, cut: [rabbit1, rabbit2], for: 15s }
settle: 15s
matrix:
  cluster_partition_handling: [pause_minority, ignore]

expect:
  hazard:
    id: HAZ-53
    rule: PAR-13
    cells: { cluster_partition_handling: pause_minority }
    shows:
      timeline: [{ event: node_paused, node: [rabbit1, rabbit2] }]
  timeline:
    - { event: node_paused, node: rabbit3, never: true }
  other_damage: any
