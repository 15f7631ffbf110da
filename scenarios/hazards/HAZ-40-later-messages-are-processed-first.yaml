# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-40-later-messages-are-processed-first
description: >-
  HAZ-40. Two consumers share a queue, one of them over a slow link. The queue delivers in order, but later messages
  arrive and are processed first (BRK-50). A single active consumer preserves the order.
rabbitmq: "3.10"
nodes: [rabbit1, rabbit2]
links:
  - { between: all, latency: 30ms }
queues:
  - { name: orders, durable: true, declare_on: rabbit1, arguments: { x-single-active-consumer: false } }

workloads:
  - { name: near, consume: { queue: orders, via: rabbit1, prefetch: 10, processing_time: 5ms } }
  - { name: far, consume: { queue: orders, via: rabbit2, prefetch: 10, processing_time: 5ms, start: 500ms } }
  - { name: till, publish: { routing_key: orders, via: rabbit1, rate: 100/s, messages: 100, start: 1s, confirms: true } }

settle: 8s
matrix:
  queues.orders.arguments.x-single-active-consumer: [false, true]

expect:
  hazard:
    id: HAZ-40
    rule: BRK-50
    outcome: reordered
    cells: { queues.orders.arguments.x-single-active-consumer: false }
  other_damage: any
