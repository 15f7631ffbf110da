# yaml-language-server: $schema=../scenario.schema.json
name: time-to-live
description: >-
  Messages expire only at the head of a queue (BRK-39). In `mixed`, messages with a 500 ms TTL are stuck
  behind one without a TTL; they stay in the queue until it is consumed at 6 s, and then all expire at
  once. In `uniform`, a queue argument gives every message a TTL of at most 2 s, and all expire on time.
  Unacknowledged messages do not expire: the one that `slow` holds expires only after its connection
  closes.
rabbitmq: "3.10"
nodes: [rabbit1]
queues:
  - { name: mixed, durable: true }
  - { name: uniform, durable: true, arguments: { x-message-ttl: 2000 } }

workloads:
  - { name: eternal, publish: { routing_key: mixed, messages: 1, start: 1s, confirms: true } }
  - { name: brief, publish: { routing_key: mixed, rate: 20/s, messages: 20, start: 2s, confirms: true, expiration: 500ms } }
  - { name: queue-s-own, publish: { routing_key: uniform, rate: 20/s, messages: 20, start: 1s, confirms: true } }
  - { name: shorter, publish: { routing_key: uniform, rate: 20/s, messages: 20, start: 2s, confirms: true, expiration: 100ms } }
  - { name: taker, consume: { queue: mixed, prefetch: 1, start: 6s } }
  - { name: slow, consume: { queue: uniform, prefetch: 1, ack: never, start: 1s } }
settle: 8s

expect:
  messages: { published: 61, confirmed: 61, expired: 60, confirmed_lost: 0 }
  workloads:
    taker: { delivered: 1 }
    slow: { delivered: 1 }
  queues:
    mixed: { expired: 20 }
    uniform: { expired: 40 }
  at:
    - { time: 5500ms, queues: { mixed: { messages_ready: 21 }, uniform: { messages_ready: 0, messages_unacknowledged: 1 } } }
    - { time: 7s, queues: { mixed: { messages_ready: 0 } } }
  other_damage: any
