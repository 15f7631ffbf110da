# yaml-language-server: $schema=../scenario.schema.json
# Reported by a user: https://github.com/rabbitmq/rabbitmq-server/issues/14141
name: preferred-consumer
description: >-
  A queue has a single active consumer, and the faster host has a higher `x-priority`. It is down at first, so the
  standby consumer is active. When the preferred consumer subscribes, a 4.3 quorum queue stops delivering to the
  standby, lets it finish its orders and then switches (Q4-34), so none is processed out of order. When the preferred
  consumer leaves, the standby takes over immediately. Before 4.2.0, the queue stalls if the standby requeues its last
  order instead (rabbitmq-server issue 14141).

rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: orders, type: quorum, arguments: { x-single-active-consumer: true } }

workloads:
  - { name: shop, publish: { routing_key: orders, rate: 10/s, start: 1s, stop: 31s, confirms: true } }
  - { name: spare, consume: { queue: orders, via: rabbit2, prefetch: 5, processing_time: 50ms } }
  - { name: preferred, consume: { queue: orders, via: rabbit3, prefetch: 5, processing_time: 10ms, arguments: { x-priority: 10 }, start: 11s, stop: 21s } }
settle: 5s

expect:
  messages: { delivered_unique: "= published", duplicated: 0, delivered_out_of_order: 0 }
  workloads: { preferred: { delivered: { min: 95, max: 105 } } }
