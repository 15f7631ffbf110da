# yaml-language-server: $schema=../scenario.schema.json
name: consumer-sleeps-after-a-restart
description: >-
  The node of a classic queue is killed at minute 10 and is back within seconds. The warehouse, which is connected to another
  node, ignores the consumer cancel notification (HAZ4-10). It looks healthy, but orders pile up until somebody restarts it.

rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: orders, declare_on: rabbit1 }

workloads:
  - { name: shop, publish: { routing_key: orders, via: rabbit2, rate: 10/s, stop: 40m, confirms: true, republish_unconfirmed: true } }
  - { name: warehouse, consume: { queue: orders, via: rabbit2, prefetch: 10, processing_time: 5ms, resubscribe: false } }

chaos:
  - { at: 10m, kill: rabbit1 }
  - { at: 605s, start: rabbit1 }
settle: 1s

expect:
  messages: { confirmed_lost: 0, drained: "> 17900" }
  at: [{ time: before_drain, clients: { warehouse: cancelled } }]
  not_recovered: any
