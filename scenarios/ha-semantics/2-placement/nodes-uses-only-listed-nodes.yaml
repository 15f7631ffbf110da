# yaml-language-server: $schema=../../scenario.schema.json
name: nodes-uses-only-listed-nodes
description: >-
  With `ha-mode: nodes`, only the listed nodes have replicas, so a lost mirror is replaced only when its own
  node returns.
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2, rabbit3]
policies:
  - { name: ha, pattern: ^orders$, definition: { ha-mode: nodes, ha-params: [rabbit1, rabbit2] } }
queues:
  - { name: orders, declare_on: rabbit1 }
workloads:
  - { name: shop, publish: { routing_key: orders, via: rabbit1, messages: 10, start: 1s, confirms: true } }
chaos:
  - { at: 4s, kill: rabbit2 }
  - { at: 6s, kill: rabbit3, for: 3s }
settle: 18s
matrix:
  policies.ha.definition.ha-params.1: [rabbit2, rabbit3]
expect:
  accept: idle_fault    # one of the two has no mirror
  when:
    rabbit2: { at: [{ time: end, queues: { orders: { mirrors: [] } } }] }
    rabbit3: { at: [{ time: end, queues: { orders: { mirrors: [rabbit3] } } }] }
