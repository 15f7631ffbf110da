# yaml-language-server: $schema=../../scenario.schema.json
name: promotion-flags-every-message
description: >-
  A promoted mirror keeps the order of its messages and flags them all as redelivered, even those that no
  consumer has seen, but not later ones.
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2, rabbit3]
policies:
  - { name: ha, pattern: ^orders$, definition: { ha-mode: all } }
queues:
  - { name: orders, declare_on: rabbit1 }
workloads:
  - { name: shop, publish: { routing_key: orders, via: rabbit1, messages: 10, start: 1s, stop: 3s, confirms: true } }
  - { name: late, publish: { routing_key: orders, via: rabbit3, messages: 5, start: 7s, confirms: true } }
  - { name: warehouse, consume: { queue: orders, via: rabbit3, start: 9s } }
chaos:
  - { at: 4s, kill: rabbit1 }
settle: 8s
matrix:
  chaos.0.kill: [rabbit1, rabbit2]
expect:
  not_recovered: any
  duplicates: 0
  messages: { delivered: 15, delivered_out_of_order: 0 }
  when:
    rabbit1: { messages: { redelivered: 10 } }
    rabbit2: { messages: { redelivered: 0 } }
