# yaml-language-server: $schema=../scenario.schema.json
name: full-queue
description: >-
  Three queues are limited to 10 messages each, with different overflow behaviour (BRK-41). With `drop-head`, the oldest
  messages are dropped and everything is confirmed. With `reject-publish`, new messages are rejected: a publisher with
  confirms gets a nack, and one without never finds out (HAZ-66). A message routed to two queues is nacked if one
  rejects it, although the other has it (HAZ-69). Only ready messages count, so another 10 can sit unacknowledged with a
  consumer.
rabbitmq: "3.10"
nodes: [rabbit1, rabbit2, rabbit3]
policies:
  - { name: mirrored, pattern: "^ha", definition: { ha-mode: all, max-length: 10, overflow: reject-publish } }
exchanges:
  - { name: both, type: fanout, durable: true }
queues:
  - { name: oldest-go, durable: true, arguments: { x-max-length: 10 } }
  - { name: ha.told, durable: true }
  - { name: ha.silent, durable: true }
  - { name: full, durable: true, arguments: { x-max-length: 10, x-overflow: reject-publish } }
  - { name: roomy, durable: true }
bindings:
  - { source: both, destination: full }
  - { source: both, destination: roomy }

workloads:
  - { name: holder, consume: { queue: ha.told, via: rabbit2, prefetch: 10, ack: never, start: 500ms } }
  - { name: a, publish: { routing_key: oldest-go, rate: 50/s, messages: 40, start: 1s, confirms: true } }
  - { name: b, publish: { routing_key: ha.told, via: rabbit2, rate: 50/s, messages: 40, start: 1s, confirms: true } }
  - { name: c, publish: { routing_key: ha.silent, via: rabbit3, rate: 50/s, messages: 40, start: 1s } }
  - { name: d, publish: { exchange: both, rate: 50/s, messages: 40, start: 1s, confirms: true } }
settle: 5s

expect:
  workloads:
    a: { confirmed: 40, dropped_by_limit: 30, confirmed_lost: 0 }
    b: { confirmed: 20, nacked: 20, unconfirmed_lost: 20 }
    c: { unconfirmed_lost: 30 }
    d: { confirmed: 10, nacked: 30, confirmed_lost: 0, unconfirmed_lost: 0 }
  queues:
    oldest-go: { drained: 10 }
    ha.told: { delivered: 10, drained: 10 }
    ha.silent: { drained: 10 }
    full: { drained_deliveries: 10 }
    roomy: { drained_deliveries: 40 }
  timeline:
    - { event: message_lost, queue: ha.told, hazard: HAZ-66, rule: BRK-41, count: 20 }
    - { event: message_lost, queue: ha.silent, hazard: HAZ-66, rule: BRK-41, count: 30 }
  other_damage: any
