# yaml-language-server: $schema=../../scenario.schema.json
name: shutdown-needs-a-synchronised-mirror
description: >-
  By default, a leader that shuts down gracefully hands over only if at least one mirror is synchronised.
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2, rabbit3]
policies:
  - { name: ha, pattern: ^orders$, definition: { ha-mode: nodes, ha-params: [rabbit1, rabbit2], ha-sync-mode: automatic } }
  - { name: all, pattern: ^invoices$, definition: { ha-mode: all } }    # rabbit3 stays synchronised
queues:
  - { name: orders, declare_on: rabbit1 }
  - { name: invoices, declare_on: rabbit1 }
workloads:
  - { name: shop, publish: { routing_key: [orders, invoices], via: rabbit1, messages: 20, start: 1s, confirms: true } }
chaos:
  - { at: 4s, kill: rabbit2, for: 3s }    # its mirrors come back empty
  - { at: 24s, rabbitmqctl: stop_app, on: rabbit1 }
  - { at: 31s, rabbitmqctl: start_app, on: rabbit1 }
settle: 15s
matrix:
  policies.ha.definition.ha-sync-mode: [automatic, manual]
expect:
  lost: 0
  at: [{ time: end, queues: { invoices: { leader: rabbit3 } } }]
  when:
    automatic: { at: [{ time: end, queues: { orders: { leader: rabbit2, mirrors: [rabbit1] } } }] }
    manual: { at: [{ time: end, queues: { orders: { leader: rabbit1, mirrors: [rabbit2] } } }] }
