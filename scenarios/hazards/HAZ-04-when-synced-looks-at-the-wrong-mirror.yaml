# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-04-when-synced-looks-at-the-wrong-mirror
description: >-
  HAZ-4. With `when-synced`, RabbitMQ only checks whether any mirror is listed as synchronised, not whether the next
  leader is (MIR-17). The mirror on rabbit2 restarted empty. The one on rabbit3 has every message, but fails together
  with the leader, so the empty mirror is promoted despite the setting. Only keeping all mirrors synchronised prevents
  this, for example with automatic synchronisation.
rabbitmq: "3.10"
nodes: [rabbit1, rabbit2, rabbit3]
policies:
  - { name: ha-all, pattern: "^ha\\.", definition: { ha-mode: all, ha-sync-mode: manual, ha-promote-on-failure: when-synced } }
queues:
  - { name: ha.q, durable: true, declare_on: rabbit1 }

workloads:
  - { name: old, publish: { routing_key: ha.q, via: rabbit1, rate: 100/s, messages: 100, start: 500ms, confirms: true } }

chaos:
  - { at: 2s, rabbitmqctl: "stop_app", on: rabbit2 }
  - { at: 5s, rabbitmqctl: "start_app", on: rabbit2 }
  - { at: 10s, kill: [rabbit1, rabbit3] }
  - { at: 13s, start: rabbit1 }
  - { at: 13s, start: rabbit3 }
settle: 12s
matrix:
  policies.ha-all.definition.ha-sync-mode: [manual, automatic]

expect:
  hazard:
    id: HAZ-4
    rule: MIR-17
    outcome: lost
    messages: 100
    cells: { policies.ha-all.definition.ha-sync-mode: manual }
  messages: { confirmed: 100 }
  other_damage: any
