# yaml-language-server: $schema=../scenario.schema.json
# Reported by a user: https://github.com/rabbitmq/rabbitmq-server/issues/14141
name: preferred-consumer
description: >-
  One consumer works at a time, and the fast machine is preferred (`x-priority`). The preferred consumer is down at
  first, so the spare consumer works. When the preferred consumer subscribes, a quorum queue of 4.3 lets the spare
  consumer finish its orders, gives it no new ones, and then switches (Q4-34). No order is handled out of turn. When the
  preferred consumer leaves, the spare consumer takes over at once. Before 4.2.0 the queue stands still if the spare
  consumer returns its last order instead (rabbitmq-server issue 14141).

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
  messages: { delivered_unique: "= published", duplicated: 0, out_of_order: 0 }
  workloads: { preferred: { delivered: { min: 95, max: 105 } } }
