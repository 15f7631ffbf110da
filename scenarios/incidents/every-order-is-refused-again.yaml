# yaml-language-server: $schema=../scenario.schema.json
name: every-order-is-refused-again
description: >-
  A new version of the warehouse cannot parse the orders. From minute 10, it requeues each one and receives it again, in
  an endless loop (HAZ-34). The queue has a consumer and a steady delivery rate, but no order is processed.

rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: orders, declare_on: rabbit1 }

workloads:
  - { name: shop, publish: { routing_key: orders, via: rabbit2, rate: 10/s, stop: 40m, confirms: true } }
  - { name: warehouse, consume: { queue: orders, via: rabbit3, prefetch: 10, processing_time: 5ms, stop: 10m } }
  - { name: new-warehouse, consume: { queue: orders, via: rabbit3, prefetch: 10, processing_time: 100ms, fail: 100%, requeue: true, refuse_with: nack, start: 10m } }
settle: 1s

expect:
  # 10 deliveries/s for 30 min.
  workloads: { new-warehouse: { delivered: "> 17000", acked: 0 } }
  messages: { confirmed_lost: 0 }
  stuck: any
  not_recovered: any
