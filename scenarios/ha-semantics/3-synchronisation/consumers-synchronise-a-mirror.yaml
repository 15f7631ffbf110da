# yaml-language-server: $schema=../../scenario.schema.json
name: consumers-synchronise-a-mirror
description: >-
  A mirror becomes synchronised by itself once consumers have acknowledged all the messages that it lacks.
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2]
policies:
  - { name: ha, pattern: ^orders$, definition: { ha-mode: all, ha-sync-mode: manual } }
queues:
  - { name: orders, declare_on: rabbit1 }
workloads:
  - { name: shop, publish: { routing_key: orders, via: rabbit1, messages: 10, start: 1s, confirms: true } }
  - { name: warehouse, consume: { queue: orders, via: rabbit1, ack: manual, start: 24s } }
chaos:
  - { at: 4s, kill: rabbit2, for: 3s }    # its mirror comes back empty
settle: 22s
drain: false    # emptying the queue at the end would synchronise the mirror
matrix:
  workloads.warehouse.consume.ack: [manual, auto, never]
expect:
  other_damage: any
  when:
    manual: { at: [{ time: end, queues: { orders: { synchronised_mirrors: [rabbit2] } } }] }
    auto: { at: [{ time: end, queues: { orders: { synchronised_mirrors: [rabbit2] } } }] }
    never: { at: [{ time: end, queues: { orders: { synchronised_mirrors: [] } } }] }
