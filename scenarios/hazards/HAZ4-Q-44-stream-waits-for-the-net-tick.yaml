# yaml-language-server: $schema=../scenario.schema.json
name: HAZ4-Q-44-stream-waits-for-the-net-tick
description: >-
  HAZ4-Q-44. The node of a stream's writer is partitioned. The coordinator considers it alive until the net tick times
  out (S4-6), so publishers get no confirms for about a minute, whereas a quorum queue elects a new leader in seconds. A
  lower `net_ticktime` shortens the stall.

rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 60s
queues:
  - { name: events, declare_on: rabbit1, arguments: { x-queue-type: stream } }

workloads:
  - { name: shop, publish: { routing_key: events, via: rabbit2, rate: 5/s, start: 1s, stop: 100s, confirms: true } }
  - { name: ledger, consume: { queue: events, via: rabbit3, prefetch: 50, arguments: { x-stream-offset: first } } }

chaos:
  - { at: 8s, partition: [[rabbit1], [rabbit2, rabbit3]], for: 90s }
settle: 20s
matrix:
  net_ticktime: [60s, 8s]

expect:
  hazard:
    id: HAZ4-Q-44
    cells: { net_ticktime: 60s }
    shows:
      availability: { longest_without_confirm: { min: 44 } }
  other_damage: any
