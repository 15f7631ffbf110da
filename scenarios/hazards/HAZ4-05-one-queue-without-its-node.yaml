# yaml-language-server: $schema=../scenario.schema.json
name: HAZ4-05-one-queue-without-its-node
description: >-
  HAZ4-5. Every order is routed to two queues, and the node of one of them restarts. During the restart, the broker
  nacks every order although the other queue has it (C4-9). The publisher keeps retrying, so the archive receives many
  duplicates. Quorum queues accept every order.

rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
exchanges:
  - { name: orders, type: fanout }
queues:
  - { name: billing, durable: true, declare_on: rabbit1, arguments: { x-queue-type: classic } }
  - { name: archive, durable: true, declare_on: rabbit2 }
bindings:
  - { source: orders, destination: billing }
  - { source: orders, destination: archive }

workloads:
  - { name: till, publish: { exchange: orders, via: rabbit2, rate: 20/s, messages: 300, start: 1s, confirms: true, republish_unconfirmed: true } }
  - { name: clerk, consume: { queue: archive, via: rabbit2 } }

chaos:
  - { at: 5s, kill: rabbit1 }
  - { at: 8s, start: rabbit1 }
settle: 15s
matrix:
  queues.billing.arguments.x-queue-type: [classic, quorum]

expect:
  hazard:
    id: HAZ4-5
    rule: C4-9
    outcome: duplicated
    messages: "> 50"
    cells: { queues.billing.arguments.x-queue-type: classic }
  messages: { confirmed: 300 }
  other_damage: any
