# yaml-language-server: $schema=../scenario.schema.json
name: poison-message
description: >-
  A consumer cannot handle some orders and returns them with `basic.nack`, as Spring does. Quorum queues of 4.0 count
  every return and drop a message after twenty (V40-2). Quorum queues of 4.3 count only `basic.reject` (Q4-28), and
  those of 3.10 count nothing. In these two versions the same few messages come back for ever, at full speed. A
  dead-letter exchange keeps the messages that 4.0 would drop.

rabbitmq: "4.0"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: orders, type: quorum }

workloads:
  - { name: shop, publish: { routing_key: orders, via: rabbit1, rate: 1/s, messages: 5, confirms: true, priority: [0, 9] } }
  - { name: warehouse, consume: { queue: orders, via: rabbit2, prefetch: 1, fail_first: 1k, refuse_with: nack, requeue: true, processing_time: 10ms } }

expect:
  messages:
    delivered: 105 # 21 times each
