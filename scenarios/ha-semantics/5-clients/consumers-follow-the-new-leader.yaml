# yaml-language-server: $schema=../../scenario.schema.json
name: consumers-follow-the-new-leader
description: >-
  A consumer on a surviving node follows the new leader without notice, unless it asks to be cancelled with
  `x-cancel-on-ha-failover`.
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2]
policies:
  - { name: ha, pattern: ^orders$, definition: { ha-mode: all } }
queues:
  - { name: orders, declare_on: rabbit1 }
workloads:
  - name: warehouse
    consume: { queue: orders, via: rabbit2, arguments: { x-cancel-on-ha-failover: false }, resubscribe: false }
  - { name: shop, publish: { routing_key: orders, via: rabbit2, messages: 10, start: 8s, confirms: true } }
chaos:
  - { at: 4s, kill: rabbit1 }
settle: 8s
matrix:
  workloads.warehouse.consume.arguments.x-cancel-on-ha-failover: [false, true]
expect:
  other_damage: any
  when:
    false: { processed: 10, timeline: [{ event: consumer_cancelled, workload: warehouse, never: true }] }
    true: { processed: 0, timeline: [{ event: consumer_cancelled, workload: warehouse }] }
