# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-05-clean-stop-hands-over-to-an-empty-mirror
description: >-
  HAZ-5. The leader's node is shut down gracefully, say for maintenance, while its only mirror is empty. By default, the
  queue would go down with the leader and come back with it (MIR-21). With `ha-promote-on-shutdown: always`, the empty
  mirror is promoted, and a planned shutdown loses every message.
rabbitmq: "3.10"
nodes: [rabbit1, rabbit2]
policies:
  - { name: ha-all, pattern: "^ha\\.", definition: { ha-mode: all, ha-sync-mode: manual, ha-promote-on-shutdown: always } }
queues:
  - { name: ha.q, durable: true, declare_on: rabbit1 }

workloads:
  - { name: old, publish: { routing_key: ha.q, via: rabbit1, rate: 100/s, messages: 100, start: 500ms, confirms: true } }

chaos:
  - { at: 2s, rabbitmqctl: "stop_app", on: rabbit2 }
  - { at: 5s, rabbitmqctl: "start_app", on: rabbit2 }
  - { at: 10s, rabbitmqctl: "stop_app", on: rabbit1 }
  - { at: 13s, rabbitmqctl: "start_app", on: rabbit1 }
settle: 10s
matrix:
  policies.ha-all.definition.ha-promote-on-shutdown: [always, when-synced]

expect:
  hazard:
    id: HAZ-5
    rule: MIR-21
    outcome: lost
    messages: 100
    confirmed: 100
    cells: { policies.ha-all.definition.ha-promote-on-shutdown: always }
  messages: { confirmed: 100 }
  other_damage: any
