# yaml-language-server: $schema=../scenario.schema.json
name: U-HAZ-02-restarts-without-synchronised-mirrors
description: >-
  U-HAZ-2. A cluster with mirrored queues goes through a rolling restart. Each mirror comes back empty and is not
  synchronised (MIR-23), so by the last restart none can be promoted, and the queue is unavailable until its node is
  back (MIR-20). With automatic synchronisation, it fails over.

rabbitmq: "3.10"
nodes: [rabbit1, rabbit2, rabbit3]
policies: [{ name: ha, pattern: "^orders", definition: { ha-mode: all, ha-sync-mode: manual } }]
queues:
  - { name: orders, declare_on: rabbit3 }
workloads:
  - { name: till, publish: { routing_key: orders, via: rabbit1, rate: 100/s, messages: 100, confirms: true } }

chaos:
  - { at: 3s, upgrade: [rabbit1, rabbit2], to: "3.10", pause: 3s }
  - { at: 30s, rabbitmqctl: stop, on: rabbit3 }
settle: 15s
matrix:
  policies.ha.definition.ha-sync-mode: [manual, automatic]

expect:
  hazard:
    id: U-HAZ-2
    rule: MIR-20
    outcome: stuck
    messages: 100
    cells: { policies.ha.definition.ha-sync-mode: manual }
  other_damage: any
