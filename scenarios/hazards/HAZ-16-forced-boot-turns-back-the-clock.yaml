# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-16-forced-boot-turns-back-the-clock
description: >-
  HAZ-16. After rabbit2 stops, rabbit1 accepts another 100 messages and then stops too. With `force_boot`, rabbit2
  trusts its stale state and becomes the leader. When rabbit1 rejoins, it adopts that state and discards its own
  messages (CLU-14). Nothing is lost if rabbit1, which stopped last, is started first.
rabbitmq: "3.10"
nodes: [rabbit1, rabbit2]
policies:
  - { name: ha-all, pattern: "^ha\\.", definition: { ha-mode: all, ha-sync-mode: automatic } }
queues:
  - { name: ha.q, durable: true, declare_on: rabbit2 }

workloads:
  - { name: late, publish: { routing_key: ha.q, via: rabbit1, rate: 100/s, messages: 100, start: 5s, confirms: true } }

chaos:
  - { at: 2s, rabbitmqctl: "stop", on: rabbit2 }
  - { at: 8s, rabbitmqctl: "stop", on: rabbit1 }
  - { at: 12s, rabbitmqctl: "force_boot", on: rabbit2 }
  - { at: 14s, start: rabbit2 }
  - { at: 24s, start: rabbit1 }
settle: 15s
matrix:
  chaos.2:
    - &forced { at: 12s, rabbitmqctl: "force_boot", on: rabbit2 }
    - { at: 12s, start: rabbit1 }

expect:
  hazard:
    id: HAZ-16
    rule: CLU-14
    outcome: lost
    messages: 100
    confirmed: 100
    cells: { chaos.2: *forced }
  other_damage: any
