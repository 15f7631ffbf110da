# yaml-language-server: $schema=../scenario.schema.json
name: time-to-live
description: >-
  Messages expire only at the head of their queue (BRK-39). In `mixed`, a message without an expiration is ahead of
  messages that live for half a second. They stay and count until the first message is taken at 6 s, and then all expire
  at once. In `uniform`, the queue's argument gives every message two seconds, unless its own expiration is shorter, and
  all expire in time. An unacked message does not expire: `slow` keeps its message until its connection closes, and then
  that message expires too.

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
