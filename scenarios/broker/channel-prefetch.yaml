# yaml-language-server: $schema=../scenario.schema.json
name: channel-prefetch
description: >-
  basic.qos with global limits all consumers of a channel together (BRK-29). Two queues hold fifty messages each. A
  client with a limit of ten for its channel holds ten messages, and a client with ten for each consumer holds twenty.
  Before each delivery the queue asks the channel's limiter and waits for the answer. So when the node of such a client
  freezes, the queue stands still until that node is declared down. Meanwhile even a consumer on the queue's own node
  gets nothing. Without a channel limit the queue keeps working. Quorum queues have no such limit.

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
