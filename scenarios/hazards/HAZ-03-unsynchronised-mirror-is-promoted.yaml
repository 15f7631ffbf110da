# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-03-unsynchronised-mirror-is-promoted
description: >-
  HAZ-3. The leader's node is killed after a mirror has restarted empty. The empty mirror is promoted, because
  `ha-promote-on-failure` defaults to `always` (MIR-18). Two settings prevent the loss: automatic synchronisation
  refills the mirror, and `when-synced` blocks the promotion, at the cost of waiting for the old leader (HAZ-48).
rabbitmq: "3.10"
nodes: [rabbit1, rabbit2]
policies:
  - { name: ha-all, pattern: "^ha\\.", definition: { ha-mode: all, ha-sync-mode: manual, ha-promote-on-failure: always } }
queues:
  - { name: ha.q, durable: true, declare_on: rabbit1 }

workloads:
  - { name: old, publish: { routing_key: ha.q, via: rabbit1, rate: 100/s, messages: 100, start: 500ms, confirms: true } }

chaos:
  # The mirror restarts, which empties it.
  - { at: 2s, rabbitmqctl: "stop_app", on: rabbit2 }
  - { at: 5s, rabbitmqctl: "start_app", on: rabbit2 }
  - { at: 10s, kill: rabbit1 }
  - { at: 13s, start: rabbit1 }
settle: 12s
matrix:
  policies.ha-all.definition.ha-promote-on-failure: [always, when-synced]
  policies.ha-all.definition.ha-sync-mode: [manual, automatic]

expect:
  hazard:
    id: HAZ-3
    rule: MIR-18
    outcome: lost
    messages: 100
    confirmed: 100
    cells: { policies.ha-all.definition.ha-promote-on-failure: always, policies.ha-all.definition.ha-sync-mode: manual }
  messages: { confirmed: 100 }
  other_damage: any
