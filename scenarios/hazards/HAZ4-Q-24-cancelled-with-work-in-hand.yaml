# yaml-language-server: $schema=../scenario.schema.json
name: HAZ4-Q-24-cancelled-with-work-in-hand
description: >-
  HAZ4-Q-24. A single active consumer is used to process orders in sequence. It shuts down the way Spring's containers
  do: it cancels, and keeps processing its remaining orders for 5 s. The queue activates the other consumer immediately
  (Q4-34), so both run at once, and the orders that the first does not finish are redelivered after later ones. Closing
  the channel instead preserves the order.

rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: orders, declare_on: rabbit1, arguments: { x-queue-type: quorum, x-single-active-consumer: true } }

workloads:
  - { name: till, publish: { routing_key: orders, via: rabbit1, rate: 20/s, messages: 100, start: 1s, confirms: true } }
  - { name: old, consume: { client: spring, queue: orders, via: rabbit2, prefetch: 20, processing_time: 400ms, stop: 4s } }
  - { name: new, consume: { queue: orders, via: rabbit3, prefetch: 20, processing_time: 20ms, start: 2s } }

settle: 20s
matrix:
  workloads.old.consume.client: [spring, amqplib]

expect:
  hazard:
    id: HAZ4-Q-24
    rule: Q4-34
    cells: { workloads.old.consume.client: spring }
    shows:
      at: [{ time: 6s, queues: { orders: { messages_unacknowledged: "> 0" } } }]
  other_damage: any
