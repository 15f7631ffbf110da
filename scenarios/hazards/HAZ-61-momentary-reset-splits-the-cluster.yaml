# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-61-momentary-reset-splits-the-cluster
description: >-
  HAZ-61. A firewall resets the connection between two nodes, and they reconnect within a second or two. But each has
  already declared the other down, so with `ignore` they stay in a split-brain, as after any partition (NET-19). If the
  network only drops packets for that long, the nodes do not even notice.
rabbitmq: "3.10"
nodes: [rabbit1, rabbit2]
net_ticktime: 8s
cluster_partition_handling: ignore

chaos:
  - { at: 2s, reset: [rabbit1, rabbit2] }
settle: 15s
matrix:
  chaos.0: [{ at: 2s, reset: [rabbit1, rabbit2] }, { at: 2s, cut: [rabbit1, rabbit2], for: 2s }]

expect:
  hazard:
    id: HAZ-61
    rule: NET-19
    cells: { chaos.0: { at: 2s, reset: [rabbit1, rabbit2] } }
    shows:
      at: [{ time: end, partitions: { rabbit1: [rabbit2], rabbit2: [rabbit1] } }]
  other_damage: any
