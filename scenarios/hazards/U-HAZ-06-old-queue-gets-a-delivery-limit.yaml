# yaml-language-server: $schema=../scenario.schema.json
name: U-HAZ-06-old-queue-gets-a-delivery-limit
description: >-
  U-HAZ-6. A consumer requeues a message more than 20 times while a service that it depends on is down. On 3.13, the
  message is kept. As soon as a 4.2 node leads the quorum queue, the default delivery limit of 20 applies, even without
  a feature flag, and the message is dropped with nothing logged (U-38). A dead-letter exchange preserves it.

rabbitmq: "3.13"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: orders, declare_on: rabbit1, arguments: { x-queue-type: quorum } }
workloads:
  - { name: till, publish: { routing_key: orders, via: rabbit1, rate: 10/s, messages: 5, start: 26s, stop: 28s, confirms: true } }
  - { name: clerk, consume: { queue: orders, via: rabbit1, prefetch: 1, fail: 100%, requeue: true, processing_time: 20ms, start: 27s } }

chaos:
  - { at: 2s, upgrade: [rabbit1, rabbit2, rabbit3], to: "4.2", pause: 2s }
settle: 10s
matrix:
  chaos.0.to: ["4.2", "3.13"]

expect:
  hazard:
    id: U-HAZ-6
    rule: [U-38, V40-2, QQ-24]
    cells: { chaos.0.to: "4.2" }
    shows:
      messages: { dropped_by_delivery_limit: 5 }
  other_damage: any
