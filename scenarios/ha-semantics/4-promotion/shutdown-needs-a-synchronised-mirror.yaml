# yaml-language-server: $schema=../../scenario.schema.json
name: shutdown-needs-a-synchronised-mirror
description: >-
  By default, a leader that shuts down gracefully hands over only to a synchronised mirror.
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2]
policies:
  - { name: ha, pattern: ^orders$, definition: { ha-mode: all, ha-sync-mode: automatic } }
queues:
  - { name: orders, declare_on: rabbit1 }
workloads:
  - { name: shop, publish: { routing_key: orders, via: rabbit1, messages: 10, start: 1s, confirms: true } }
chaos:
  - { at: 4s, kill: rabbit2, for: 3s }    # its mirror comes back empty
  - { at: 24s, rabbitmqctl: stop_app, on: rabbit1 }
  - { at: 31s, rabbitmqctl: start_app, on: rabbit1 }
settle: 15s
matrix:
  policies.ha.definition.ha-sync-mode: [automatic, manual]
expect:
  lost: 0
  when:
    automatic: { at: [{ time: end, queues: { orders: { leader: rabbit2 } } }] }
    manual: { at: [{ time: end, queues: { orders: { leader: rabbit1 } } }] }
