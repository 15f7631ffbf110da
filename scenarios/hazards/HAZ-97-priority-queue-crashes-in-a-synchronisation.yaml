# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-97-priority-queue-crashes-in-a-synchronisation
description: >-
  HAZ-97. An operator cancels the slow synchronisation of a priority queue. The leader has yet to read the lower
  priority, and crashes (MIR-58). The empty mirror takes over. With `when-synced`, the leader restarts from its disk.

rabbitmq: "3.13"
nodes: [rabbit1, rabbit2]
config: { mirroring_sync_max_throughput: 100000 }
policies:
  - { name: ha, pattern: ^orders$, definition: { ha-mode: all, ha-sync-mode: automatic, ha-promote-on-failure: always } }
queues: [{ name: orders, declare_on: rabbit1, arguments: { x-max-priority: 2 } }]

workloads:
  - { name: express, publish: { routing_key: orders, via: rabbit1, rate: 500/s, messages: 1500, body: 1kB, priority: 2, confirms: true } }
  - { name: standard, publish: { routing_key: orders, via: rabbit1, rate: 10/s, messages: 20, priority: 1, confirms: true } }

chaos:
  - { at: 5s, restart: rabbit2 }
  - { after: { event: sync_started, queue: orders, plus: 2s }, rabbitmqctl: cancel_sync_queue orders, on: rabbit1 }
matrix:
  policies.ha.definition.ha-promote-on-failure: [always, when-synced]

expect:
  hazard:
    id: HAZ-97
    rule: MIR-58
    outcome: lost
    messages: 1520
    cells: { policies.ha.definition.ha-promote-on-failure: always }
  other_damage: any
