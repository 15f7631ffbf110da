# yaml-language-server: $schema=../../scenario.schema.json
name: new-leader-confirms-pending-publishes
description: >-
  Publishes that wait for a failing leader are confirmed by the promoted mirror, which flags them as
  redelivered, and nacked if the queue has no mirror.
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2]
policies:
  - { name: ha, pattern: ^orders$, definition: { ha-mode: exactly, ha-params: 2 } }
queues:
  - { name: orders, declare_on: rabbit1 }
workloads:
  - { name: shop, publish: { routing_key: orders, via: rabbit2, rate: 10/s, messages: 10, start: 4s, confirms: true } }
  - { name: warehouse, consume: { queue: orders, via: rabbit2, start: 11s } }
chaos:
  - { at: 3s, freeze: rabbit1 }
  - { at: 8s, kill: rabbit1 }
settle: 6s
matrix:
  policies.ha.definition.ha-params: [2, 1]
expect:
  other_damage: any
  when:
    2: { lost: 0, messages: { confirmed: 10, nacked: 0, delivered: 10, redelivered: 10, delivered_out_of_order: 0 } }
    1: { messages: { confirmed: 0, nacked: 10 } }
