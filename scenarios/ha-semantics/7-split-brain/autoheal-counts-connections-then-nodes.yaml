# yaml-language-server: $schema=../../scenario.schema.json
name: autoheal-counts-connections-then-nodes
description: >-
  After each partition, `autoheal` keeps the side with the most client connections, not channels, or the side
  with the most nodes if they are equal.
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 8s
cluster_partition_handling: autoheal
queues:
  - { name: orders, declare_on: rabbit1 }
  - { name: invoices, declare_on: rabbit3 }
workloads:
  - { name: warehouse, consume: { queue: orders, via: rabbit1, channels: 3 } }
  - { name: shipping, consume: { queue: orders, via: rabbit2 } }
  - { name: billing, count: 3, consume: { queue: invoices, via: rabbit3 } }
chaos:
  - { at: 4s, partition: [rabbit3], for: 30s, repeat: 2, every: 65s }
settle: 25s
matrix:
  workloads.billing.count: [3, 2]
expect:
  other_damage: any
  ends: healthy
  when:
    3: { timeline: [{ event: autoheal_winner, winner: rabbit3 }, { event: node_started, node: rabbit3, never: true }] }
    2:
      timeline:
        - { event: autoheal_winner, winner: [rabbit1, rabbit2] }
        - { event: node_started, node: [rabbit1, rabbit2], never: true }
