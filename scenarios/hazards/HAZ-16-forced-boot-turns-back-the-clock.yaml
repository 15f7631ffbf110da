# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-16-forced-boot-turns-back-the-clock
description: >-
  HAZ-16. rabbit2 stops first, and rabbit1 accepts a hundred more messages before it stops too. Forced to boot, rabbit2
  trusts its old state and leads the queue again. When rabbit1 joins, it has to adopt that state and deletes its own
  messages (CLU-14). Nothing is lost if rabbit1, which stopped last, starts first.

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
