# yaml-language-server: $schema=../scenario.schema.json
name: HAZ4-Q-50-exclusive-means-nothing
description: >-
  HAZ4-Q-50. Two consumers each request exclusive access to a queue, so that orders are processed in sequence. A quorum
  queue accepts both without an error (QQ-26). Use a single active consumer instead.

rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: orders, declare_on: rabbit1, arguments: { x-queue-type: quorum, x-single-active-consumer: false } }

workloads:
  - { name: till, publish: { routing_key: orders, via: rabbit1, rate: 50/s, messages: 100, start: 2s, confirms: true } }
  - { name: first, consume: { queue: orders, via: rabbit1, prefetch: 1, exclusive: true, processing_time: 5ms } }
  - { name: second, consume: { queue: orders, via: rabbit2, prefetch: 1, exclusive: true, processing_time: 5ms, start: 1s } }

settle: 5s
matrix:
  queues.orders.arguments.x-single-active-consumer: [false, true]

expect:
  hazard:
    id: HAZ4-Q-50
    rule: QQ-26
    cells: { queues.orders.arguments.x-single-active-consumer: false }
    shows:
      workloads: { first: { delivered: "> 0" }, second: { delivered: "> 0" } }
  other_damage: any
