# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-48-queue-waits-for-its-old-leader
description: >-
  HAZ-48. The leader's node is killed after its only mirror has restarted empty. With `when-synced`, that mirror cannot
  be promoted (MIR-20), so the queue is down and publishes are nacked until the old leader is back. With a synchronised
  mirror, the queue stays available.
rabbitmq: "3.10"
nodes: [rabbit1, rabbit2]
policies:
  - { name: ha-all, pattern: "^ha\\.", definition: { ha-mode: all, ha-sync-mode: manual, ha-promote-on-failure: when-synced } }
queues:
  - { name: ha.q, durable: true, declare_on: rabbit1 }

workloads:
  - { name: old, publish: { routing_key: ha.q, via: rabbit2, rate: 100/s, messages: 100, start: 500ms, confirms: true } }
  - { name: till, publish: { routing_key: ha.q, via: rabbit2, rate: 20/s, messages: 40, start: 12s, confirms: true } }

chaos:
  - { at: 2s, rabbitmqctl: "stop_app", on: rabbit2 }
  - { at: 5s, rabbitmqctl: "start_app", on: rabbit2 }
  - { at: 10s, kill: rabbit1 }
settle: 5s
matrix:
  policies.ha-all.definition.ha-sync-mode: [manual, automatic]

expect:
  hazard:
    id: HAZ-48
    rule: MIR-20
    cells: { policies.ha-all.definition.ha-sync-mode: manual }
  other_damage: any
