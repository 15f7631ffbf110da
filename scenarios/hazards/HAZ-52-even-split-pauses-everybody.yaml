# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-52-even-split-pauses-everybody
description: >-
  HAZ-52. With `pause_minority`, a partition between two nodes pauses both, because one of two is not a majority
  (PAR-8). No client is served until it heals. A third node gives one side a majority.
rabbitmq: "3.10"
nodes: [rabbit1, rabbit2]
net_ticktime: 4s
cluster_partition_handling: pause_minority

workloads:
  - { name: idle, consume: { queue: orders, via: rabbit2, declare: { durable: true } } }

chaos:
  - { at: 2s, cut: [rabbit1, rabbit2], for: 15s }
settle: 15s
matrix:
  nodes: [[rabbit1, rabbit2], [rabbit1, rabbit2, rabbit3]]

expect:
  hazard:
    id: HAZ-52
    rule: PAR-8
    cells: { nodes: [rabbit1, rabbit2] }
    shows:
      at: [{ time: 16s, nodes: { rabbit1: paused, rabbit2: paused } }]
  other_damage: any
