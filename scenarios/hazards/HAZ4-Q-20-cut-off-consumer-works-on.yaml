# yaml-language-server: $schema=../scenario.schema.json
name: HAZ4-Q-20-cut-off-consumer-works-on
description: >-
  HAZ4-Q-20. A consumer's node is partitioned for 2 min. After a minute, the queue redelivers its orders to another
  consumer (Q4-32), while the first is still processing them and its acks are ignored. Idempotent consumers with a
  shared record of message IDs process each order once. A partition of less than a minute causes no duplicates.

rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 8s
queues:
  - { name: orders, declare_on: rabbit1, arguments: { x-queue-type: quorum } }

workloads:
  - { name: till, publish: { routing_key: orders, via: rabbit1, rate: 50/s, messages: 10, start: 1s, confirms: true } }
  - { name: cut-off, consume: { queue: orders, via: rabbit3, prefetch: 10, processing_time: 9s } }
  - { name: other, consume: { queue: orders, via: rabbit2, prefetch: 10, processing_time: 1s, start: 3s } }

chaos:
  - { at: 5s, partition: [[rabbit1, rabbit2], [rabbit3]], for: 120s }
settle: 60s
matrix:
  chaos.0.for: [120s, 40s]

expect:
  hazard: { id: HAZ4-Q-20, rule: Q4-32, outcome: duplicated, messages: 10, cells: { chaos.0.for: 120s } }
  other_damage: any
