# yaml-language-server: $schema=../../scenario.schema.json
name: promote-on-shutdown
description: >-
  At a graceful shutdown, `ha-promote-on-shutdown: always` promotes an unsynchronised mirror and loses the
  backlog, while `when-synced` waits for the old leader.
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2]
policies:
  - { name: ha, pattern: ^orders$, definition: { ha-mode: all, ha-promote-on-shutdown: always } }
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
  policies.ha.definition.ha-promote-on-shutdown: [always, when-synced]
expect:
  when:
    always: { lost: 10, at: [{ time: end, queues: { orders: { leader: rabbit2 } } }] }
    when-synced: { lost: 0, at: [{ time: end, queues: { orders: { leader: rabbit1 } } }] }
