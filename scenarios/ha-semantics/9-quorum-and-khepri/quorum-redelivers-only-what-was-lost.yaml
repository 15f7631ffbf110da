# yaml-language-server: $schema=../../scenario.schema.json
name: quorum-redelivers-only-what-was-lost
description: >-
  A quorum queue redelivers nothing when its leader fails, and when a consumer's node fails, it flags only the
  messages that this consumer held.
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: orders, type: quorum, declare_on: rabbit1 }
workloads:
  - { name: shop, publish: { routing_key: orders, via: rabbit3, messages: 10, start: 1s, confirms: true } }
  - { name: stuck, consume: { queue: orders, via: rabbit2, prefetch: 4, ack: never } }
  - { name: warehouse, consume: { queue: orders, via: rabbit3, start: 10s } }
chaos:
  - { at: 4s, kill: rabbit1 }
settle: 10s
matrix:
  chaos.0.kill: [rabbit1, rabbit2]
expect:
  other_damage: any
  when:
    rabbit1: { messages: { delivered: 10, redelivered: 0 } }
    rabbit2: { messages: { delivered: 14, redelivered: 4 } }
