# yaml-language-server: $schema=../scenario.schema.json
name: HAZ4-01-power-loss-after-confirms
description: >-
  HAZ4-1. RabbitMQ 4.3 confirms a persistent message in a classic queue as soon as it is in the page cache (C4-4). The
  host loses power 10 s later, before the messages reach the disk, so confirmed messages are lost. A quorum queue syncs
  them to disk on a majority of nodes first.

rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: orders, durable: true, declare_on: rabbit1, arguments: { x-queue-type: classic } }

workloads:
  - { name: till, publish: { routing_key: orders, via: rabbit2, rate: 100/s, messages: 100, start: 1s, confirms: true } }

chaos:
  - { at: 12s, power_off: rabbit1 }
  - { at: 20s, start: rabbit1 }
settle: 20s
matrix:
  queues.orders.arguments.x-queue-type: [classic, quorum]

expect:
  hazard: { id: HAZ4-1, rule: C4-4, outcome: lost, messages: 100, confirmed: 100, cells: { queues.orders.arguments.x-queue-type: classic } }
  messages: { confirmed: 100 }
  other_damage: any
