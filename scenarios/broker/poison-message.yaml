# yaml-language-server: $schema=../scenario.schema.json
name: poison-message
description: >-
  A consumer cannot process some orders and requeues them with `basic.nack`, as Spring does. On 4.0, quorum queues count
  every requeue and drop the message after 20 (V40-2). On 4.3 they count only `basic.reject` (Q4-28), and on 3.10 there
  is no default limit, so the same few messages are redelivered endlessly, at full speed. A dead-letter exchange would
  keep the messages that 4.0 drops.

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
  other_damage: any
