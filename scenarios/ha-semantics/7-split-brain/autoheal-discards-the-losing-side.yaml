# yaml-language-server: $schema=../../scenario.schema.json
name: autoheal-discards-the-losing-side
description: >-
  With `autoheal`, both sides confirm messages, and then one restarts and loses its own: the side with fewer
  connections, or in a tie the node whose name sorts first.
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2]
net_ticktime: 8s
cluster_partition_handling: autoheal
policies:
  - { name: ha, pattern: ^orders$, definition: { ha-mode: all, ha-sync-mode: automatic } }
queues:
  - { name: orders, declare_on: rabbit1 }
workloads:
  - { name: left, count: 2, publish: { routing_key: orders, via: rabbit1, messages: 10, start: 30s, confirms: true } }
  - { name: right, publish: { routing_key: orders, via: rabbit2, messages: 5, start: 30s, confirms: true } }
chaos:
  - { at: 4s, partition: [rabbit1], for: 40s }
settle: 25s
matrix:
  workloads.left.count: [2, 1]
expect:
  ends: healthy
  when:
    2:
      lost: 5
      timeline: [{ event: autoheal_winner, winner: rabbit1 }]
      at: [{ time: end, queues: { orders: { leader: rabbit1, synchronised_mirrors: [rabbit2] } } }]
    1:
      lost: 10
      timeline: [{ event: autoheal_winner, winner: rabbit2 }]
      at: [{ time: end, queues: { orders: { leader: rabbit2, synchronised_mirrors: [rabbit1] } } }]
