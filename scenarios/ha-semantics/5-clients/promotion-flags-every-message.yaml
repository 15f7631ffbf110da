# yaml-language-server: $schema=../../scenario.schema.json
name: promotion-flags-every-message
description: >-
  A promoted mirror flags all its messages as redelivered, even those that no consumer has seen.
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2, rabbit3]
policies:
  - { name: ha, pattern: ^orders$, definition: { ha-mode: all } }
queues:
  - { name: orders, declare_on: rabbit1 }
workloads:
  - { name: shop, publish: { routing_key: orders, via: rabbit1, messages: 10, start: 1s, confirms: true } }
  - { name: warehouse, consume: { queue: orders, via: rabbit3, start: 8s } }
chaos:
  - { at: 4s, kill: rabbit1 }
settle: 8s
matrix:
  chaos.0.kill: [rabbit1, rabbit2]
expect:
  not_recovered: any
  duplicates: 0
  when:
    rabbit1: { messages: { redelivered: 10 } }
    rabbit2: { messages: { redelivered: 0 } }
