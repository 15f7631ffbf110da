# yaml-language-server: $schema=../scenario.schema.json
name: queue-waits-for-its-node
description: >-
  Somebody runs `stop_app` on one node at minute 10 and forgets to start it again. Its classic queue has no other replica, so
  the shop gets nacks and the warehouse waits (HAZ4-8). The queue disappears from all metrics, so alerts on it have no data.

rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: orders, declare_on: rabbit1 }

workloads:
  - { name: shop, publish: { routing_key: orders, via: rabbit2, rate: 10/s, stop: 40m, confirms: true } }
  - { name: warehouse, consume: { queue: orders, via: rabbit3, prefetch: 10, processing_time: 5ms } }

chaos:
  - { at: 10m, rabbitmqctl: stop_app, on: rabbit1 }
settle: 1s

expect:
  messages: { nacked: "> 17900" }
  at: [{ time: 20m, nodes: { rabbit1: stopped, rabbit2: running, rabbit3: running } }]
  not_recovered: any
  ends: queue_down
