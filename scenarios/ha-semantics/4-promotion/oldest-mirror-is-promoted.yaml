# yaml-language-server: $schema=../../scenario.schema.json
name: oldest-mirror-is-promoted
description: >-
  When the leader fails, the oldest mirror is promoted, and the old leader comes back as a mirror.
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2, rabbit3]
policies:
  - { name: ha, pattern: ^orders$, definition: { ha-mode: all, ha-sync-mode: automatic } }
queues:
  - { name: orders, declare_on: rabbit1 }
workloads:
  - { name: shop, publish: { routing_key: orders, via: rabbit1, messages: 10, start: 1s, confirms: true } }
chaos:
  - { at: 4s, kill: rabbit2, for: 3s }    # this makes its mirror the youngest
  - { at: 24s, kill: rabbit1, for: 3s }
settle: 20s
matrix:
  chaos.0.kill: [rabbit2, rabbit3]
expect:
  lost: 0
  when:
    rabbit2: { at: [{ time: end, queues: { orders: { leader: rabbit3, mirrors: [rabbit2, rabbit1] } } }] }
    rabbit3: { at: [{ time: end, queues: { orders: { leader: rabbit2, mirrors: [rabbit3, rabbit1] } } }] }
