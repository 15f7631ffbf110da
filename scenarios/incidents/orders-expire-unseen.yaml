# yaml-language-server: $schema=../scenario.schema.json
name: orders-expire-unseen
description: >-
  A policy sets a message TTL of one minute. The only consumer is stopped for maintenance at minute 10, and never
  restarted. The queue never exceeds 600 orders, because each one expires after a minute (HAZ-26).

rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
policies:
  - { name: fresh, pattern: ".*", definition: { message-ttl: 60000 } }
queues:
  - { name: orders, type: quorum, declare_on: rabbit1 }

workloads:
  - { name: shop, publish: { routing_key: orders, via: rabbit2, rate: 10/s, stop: 40m, confirms: true } }
  - { name: warehouse, consume: { queue: orders, via: rabbit3, prefetch: 10, processing_time: 5ms, stop: 10m } }
settle: 1s

expect:
  # The last minute's orders are still in the queue.
  messages: { expired: { min: 17300, max: 17500 } }
  at: [{ time: 30m, queues: { orders: { messages_ready: { min: 500, max: 700 } } } }]
  stuck: any
