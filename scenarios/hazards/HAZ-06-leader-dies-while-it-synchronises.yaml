# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-06-leader-dies-while-it-synchronises
description: >-
  HAZ-6. The leader's node is killed during synchronisation, which takes seconds over a slow link. The mirrors discarded
  their contents when it began (MIR-29), so the promoted mirror has almost no messages, fewer than before. With
  `when-synced`, it would not be promoted.
rabbitmq: "3.10"
nodes: [rabbit1, rabbit2]
links:
  - { between: all, latency: 200us, bandwidth: 2Mbit }
policies:
  - { name: ha-all, pattern: "^ha\\.", definition: { ha-mode: all, ha-sync-mode: manual, ha-promote-on-failure: always } }
queues:
  - { name: ha.q, durable: true, declare_on: rabbit1 }

workloads:
  - { name: old, publish: { routing_key: ha.q, via: rabbit1, rate: 200/s, messages: 400, start: 3500ms, confirms: true, body: 4kB } }

chaos:
  - { at: 500ms, rabbitmqctl: "stop_app", on: rabbit2 }
  - { at: 7s, rabbitmqctl: "start_app", on: rabbit2 }
  - { at: 12s, rabbitmqctl: "sync_queue ha.q", on: rabbit1 }
  - { after: { event: sync_started, queue: ha.q, plus: 1s }, kill: rabbit1 }
  - { at: 20s, start: rabbit1 }
settle: 15s
matrix:
  policies.ha-all.definition.ha-promote-on-failure: [always, when-synced]

expect:
  hazard:
    id: HAZ-6
    rule: MIR-29
    outcome: lost
    messages: { min: 200 }
    cells: { policies.ha-all.definition.ha-promote-on-failure: always }
  messages: { confirmed: 400 }
  other_damage: any
