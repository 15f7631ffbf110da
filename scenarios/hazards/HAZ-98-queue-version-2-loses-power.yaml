# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-98-queue-version-2-loses-power
description: >-
  HAZ-98. A classic queue of version 2 confirms messages without an fsync, on 3.x too (BRK-88). Its host loses power
  before the operating system has written them.

rabbitmq: "3.13"
nodes: [rabbit1]
queues: [{ name: orders, arguments: { x-queue-version: 2 } }]

workloads:
  - { name: shop, publish: { routing_key: orders, rate: 5/s, messages: 50, confirms: true } }

chaos:
  - { at: 12s, power_off: rabbit1, for: 5s }
matrix:
  queues.orders.arguments.x-queue-version: [2, 1]

expect:
  hazard:
    id: HAZ-98
    rule: BRK-88
    outcome: lost
    messages: 50
    cells: { queues.orders.arguments.x-queue-version: 2 }
  other_damage: any
