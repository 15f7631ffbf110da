# yaml-language-server: $schema=../scenario.schema.json
name: HAZ4-Q-20-cut-off-consumer-works-on
description: >-
  HAZ4-Q-20. The node of a consumer is cut off for two minutes. The queue waits a minute, and then gives the consumer's
  orders to another consumer (Q4-32). The first consumer still works on them, and its acks have no effect. Idempotent
  consumers that share their memory of ids handle each order once. A cut that ends within the minute does no harm.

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
