# yaml-language-server: $schema=../scenario.schema.json
name: HAZ4-28-late-removal-of-a-redeclared-queue
description: >-
  HAZ4-28. A partition separates an auto-delete queue from its consumer, and the queue's node cannot remove its record
  without a majority. One link returns first, and the consumer redeclares the queue. When the last link returns, a node
  that only knows the old queue removes the new one (K-39). The consumer is not cancelled, and receives nothing more.

rabbitmq: "4.2"
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 8s
queues: [{ name: rates, declare_on: rabbit2, durable: false, auto_delete: true }]

workloads:
  - { name: dashboard, consume: { queue: rates, via: rabbit3, prefetch: 10, declare: { auto_delete: true } } }
  - { name: feed, publish: { routing_key: rates, via: rabbit1, rate: 5/s, start: 42s, stop: 60s, confirms: true } }

chaos:
  - { at: 4s, partition: [rabbit2] }
  - { at: 20s, heal: [[rabbit2, rabbit3]] }
  - { at: 38s, heal: all }

expect:
  hazard: { id: HAZ4-28, rule: K-39 }
  other_damage: any
