# yaml-language-server: $schema=../scenario.schema.json
name: channel-prefetch
description: >-
  With `global`, a prefetch limit is shared by all consumers on a channel (BRK-29). Two queues hold 50 messages each: a
  client with a per-channel limit of 10 holds 10 messages, and one with a per-consumer limit of 10 holds 20. The queue
  asks the channel's limiter before every delivery, so if that client's node freezes, the queue stalls until the node is
  declared down, even for consumers on its own node. Without a global limit, the queue keeps working. Quorum queues do
  not support global prefetch.
rabbitmq: "3.10"
nodes: [rabbit1, rabbit2]
net_ticktime: 8s
queues:
  - { name: a, durable: true }
  - { name: b, durable: true }
  - { name: c, durable: true }
  - { name: d, durable: true }
  - { name: asks, durable: true }
  - { name: does-not, durable: true }
  - { name: elected, durable: true, arguments: { x-queue-type: quorum } }

workloads:
  - { name: shop, publish: { routing_key: [a, b, c, d], messages: 200, confirms: true } }
  - { name: together, consume: { queue: [a, b], global_prefetch: 10, ack: never, start: 1s } }
  - { name: each, consume: { queue: [c, d], prefetch: 10, ack: never, start: 1s } }
  - { name: refused, consume: { queue: elected, global_prefetch: 10, start: 1s, reconnect: never } }
  - { name: ticker, publish: { routing_key: [asks, does-not], via: rabbit1, rate: 20/s, start: 2s, stop: 30s, confirms: true } }
  - { name: beside-asks, consume: { queue: asks, via: rabbit1, prefetch: 10 } }
  - { name: beside-the-other, consume: { queue: does-not, via: rabbit1, prefetch: 10 } }
  - { name: far-limited, consume: { queue: asks, via: rabbit2, global_prefetch: 10 } }
  - { name: far, consume: { queue: does-not, via: rabbit2, prefetch: 10 } }

chaos:
  - { at: 10s, freeze: rabbit2, for: 30s }
settle: 10s

expect:
  messages: { confirmed_lost: 0 }
  at:
    - { time: 5s, queues: { c: { messages_unacknowledged: 10 }, d: { messages_unacknowledged: 10 } } }
  workloads:
    together: { delivered: 10 }
    each: { delivered: 20 }
    beside-asks: { longest_without_delivery: { min: 5 } }
    beside-the-other: { longest_without_delivery: { max: 3 } }
  timeline:
    - { event: connection_lost, workload: refused, code: 540, text: "NOT_IMPLEMENTED - queue 'elected' in vhost '/' does not support global qos", count: 1 }
  other_damage: any
