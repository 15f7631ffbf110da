# yaml-language-server: $schema=../scenario.schema.json
name: HAZ4-Q-06-dead-letter-finds-no-leader
description: >-
  HAZ4-Q-6. Expired orders are dead-lettered to another quorum queue, which loses quorum for 10 s. They are published
  once and never arrive, so confirmed orders are silently lost (QQ-16). With at-least-once dead-lettering, which
  requires `reject-publish`, the source queue keeps them until the target has them.

rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3, rabbit4, rabbit5]
policies:
  - { name: overdue, pattern: "^orders$", definition: { message-ttl: 500, dead-letter-exchange: late } }
exchanges:
  - { name: late, type: fanout }
queues:
  - { name: orders, declare_on: rabbit1, arguments: { x-queue-type: quorum, x-quorum-initial-group-size: 5 } }
  - { name: overdue, declare_on: rabbit4, arguments: { x-queue-type: quorum, x-quorum-initial-group-size: 1 } }
bindings:
  - { source: late, destination: overdue }

workloads:
  - { name: till, publish: { routing_key: orders, via: rabbit1, rate: 10/s, messages: 100, start: 1s, confirms: true } }

chaos:
  - { at: 5s, kill: rabbit4 }
  - { at: 15s, start: rabbit4 }
settle: 200s
matrix:
  policies.overdue.definition:
    - &once { message-ttl: 500, dead-letter-exchange: late }
    - { message-ttl: 500, dead-letter-exchange: late, dead-letter-strategy: at-least-once, overflow: reject-publish }

expect:
  hazard: { id: HAZ4-Q-6, outcome: lost, cells: { policies.overdue.definition: *once } }
  other_damage: any
