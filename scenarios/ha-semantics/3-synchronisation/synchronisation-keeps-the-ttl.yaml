# yaml-language-server: $schema=../../scenario.schema.json
name: synchronisation-keeps-the-ttl
description: >-
  A synchronisation copies ready and unacknowledged messages with their TTL, so a failover redelivers them all,
  unless they have expired.
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2]
queues:
  - { name: orders, declare_on: rabbit1 }
workloads:
  - { name: shop, publish: { routing_key: orders, via: rabbit1, messages: 10, confirms: true, expiration: 20s } }
  - { name: stuck, consume: { queue: orders, via: rabbit1, prefetch: 4, ack: never } }
  - { name: warehouse, consume: { queue: orders, via: rabbit2, start: 15s } }
chaos:
  - { at: 3s, rabbitmqctl: 'set_policy ha ^orders$ ''{"ha-mode":"all","ha-sync-mode":"automatic"}''' }
  - { at: 12s, kill: rabbit1 }
settle: 15s
matrix:
  workloads.warehouse.consume.start: [15s, 22s]
expect:
  other_damage: any
  when:
    15s: { messages: { redelivered: 10 } }
    22s: { messages: { redelivered: 0 } }
