# yaml-language-server: $schema=../../scenario.schema.json
name: all-mirrors-on-every-node
description: >-
  With `ha-mode: all`, every other node has a mirror, and a node that restarts gets a new one.
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2, rabbit3, rabbit4]
policies:
  - { name: ha, pattern: ^orders$, definition: { ha-mode: all, ha-sync-mode: automatic } }
queues:
  - { name: orders, declare_on: rabbit1 }
workloads:
  - { name: shop, publish: { routing_key: orders, via: rabbit1, messages: 10, start: 1s, confirms: true } }
chaos:
  - { at: 4s, kill: rabbit3, for: 3s }
settle: 20s
expect:
  at: [{ time: end, queues: { orders: { leader: rabbit1, synchronised_mirrors: [rabbit2, rabbit3, rabbit4] } } }]
