# yaml-language-server: $schema=../scenario.schema.json
name: consumer-hangs-with-its-messages
description: >-
  At minute 10, a new version of the warehouse deadlocks. It holds 50 orders and acknowledges none (HAZ4-22). Its
  connection is alive and it still counts as a consumer, so an alert for queues without consumers does not fire.

rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: orders, type: quorum, declare_on: rabbit1 }

workloads:
  - { name: shop, publish: { routing_key: orders, via: rabbit2, rate: 10/s, stop: 40m, confirms: true } }
  - { name: warehouse, consume: { queue: orders, via: rabbit3, prefetch: 50, processing_time: 5ms, stop: 10m } }
  - { name: hung-warehouse, consume: { queue: orders, via: rabbit3, prefetch: 50, ack: never, start: 10m } }
settle: 1s

expect:
  messages: { held_back: "> 17900" }
  at: [{ time: 30m, queues: { orders: { messages_unacknowledged: 50 } }, clients: { hung-warehouse: connected } }]
  stuck: any
