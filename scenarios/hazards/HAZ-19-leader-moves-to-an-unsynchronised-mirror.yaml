# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-19-leader-moves-to-an-unsynchronised-mirror
description: >-
  HAZ-19. After rabbit2 restarts, all leaders are on rabbit1 and the mirrors on rabbit2 are empty. An operator runs
  `rabbitmq-queues rebalance`, and the queue that moves loses its backlog (MIR-51). Synchronising the queue first
  preserves it.
rabbitmq: "3.10"
nodes: [rabbit1, rabbit2]
policies:
  - { name: ha-all, pattern: "^ha\\.", definition: { ha-mode: all, ha-sync-mode: manual } }
queues:
  - { name: ha.a, durable: true, declare_on: rabbit1 }
  - { name: ha.b, durable: true, declare_on: rabbit1 }

workloads:
  - { name: a, publish: { routing_key: ha.a, via: rabbit1, rate: 100/s, messages: 100, start: 500ms, confirms: true } }
  - { name: b, publish: { routing_key: ha.b, via: rabbit1, rate: 100/s, messages: 100, start: 500ms, confirms: true } }

chaos:
  - { at: 2s, rabbitmqctl: "stop_app", on: rabbit2 }
  - { at: 5s, rabbitmqctl: "start_app", on: rabbit2 }
  - { at: 10s, rabbitmq-queues: "rebalance all", on: rabbit1 }
settle: 10s
matrix:
  policies.ha-all.definition.ha-sync-mode: [manual, automatic]

expect:
  hazard:
    id: HAZ-19
    rule: MIR-51
    outcome: lost
    messages: 100
    confirmed: 100
    cells: { policies.ha-all.definition.ha-sync-mode: manual }
  other_damage: any
