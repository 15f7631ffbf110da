# yaml-language-server: $schema=../scenario.schema.json
name: two-of-three-nodes-are-gone
description: >-
  Two of three nodes are killed at minute 10 and never come back. The quorum queue loses quorum, and stops confirming
  and delivering (HAZ-62). The surviving node keeps reporting the queue's last known metrics.

rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: orders, type: quorum, declare_on: rabbit1 }

workloads:
  - { name: shop, publish: { routing_key: orders, via: rabbit1, rate: 10/s, stop: 40m, confirms: true } }
  - { name: warehouse, consume: { queue: orders, via: rabbit1, prefetch: 10, processing_time: 5ms } }

chaos:
  - { at: 10m, kill: [rabbit2, rabbit3] }
settle: 1s

expect:
  # Of the 18,000 later messages, the publisher can only write those that fit its socket (NET-31).
  messages: { confirmed_lost: 0, unconfirmed_lost: "> 5200" }
  refused: "> 12700"
  workloads: { shop: { confirmed: { min: 5990, max: 6010 } }, warehouse: { delivered: { min: 5990, max: 6010 } } }
  not_recovered: any
  ends: queue_down
