# yaml-language-server: $schema=../../scenario.schema.json
name: consumers-follow-the-new-leader
description: >-
  A consumer on a surviving node follows a new leader without notice and keeps its settings, unless it asks to
  be cancelled with `x-cancel-on-ha-failover`.
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2]
policies:
  - { name: ha, pattern: ., definition: { ha-mode: all } }
queues:
  - { name: orders, declare_on: rabbit1 }
  - { name: prices, declare_on: rabbit1 }
  - { name: invoices, declare_on: rabbit2 }    # loses only its mirror
workloads:
  - name: warehouse
    consume: { queue: orders, via: rabbit2, arguments: { x-cancel-on-ha-failover: false }, resubscribe: false }
  - { name: board, consume: { queue: prices, via: rabbit2, ack: auto, resubscribe: false } }
  - { name: stuck, consume: { queue: prices, via: rabbit2, prefetch: 2, ack: never, resubscribe: false } }
  - name: billing
    consume: { queue: invoices, via: rabbit2, arguments: { x-cancel-on-ha-failover: true }, resubscribe: false }
  - { name: shop, publish: { routing_key: [orders, prices, invoices], via: rabbit2, messages: 30, start: 8s, confirms: true } }
chaos:
  - { at: 4s, kill: rabbit1 }
settle: 8s
matrix:
  workloads.warehouse.consume.arguments.x-cancel-on-ha-failover: [false, true]
expect:
  other_damage: any
  workloads: { board: { delivered: 8 }, stuck: { delivered: 2 }, billing: { delivered: 10 } }
  when:
    false: { queues: { orders: { delivered: 10 } }, timeline: [{ event: consumer_cancelled, never: true }] }
    true: { messages: { delivered: 20 }, timeline: [{ event: consumer_cancelled, workload: warehouse }] }
