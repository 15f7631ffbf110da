# yaml-language-server: $schema=../scenario.schema.json
name: HAZ4-08-queue-waits-for-its-only-node
description: >-
  HAZ4-8. The only node of a classic queue is killed, and a consumer on rabbit2 resubscribes immediately. Its channel
  blocks for a minute while it tries to reach the queue, and then fails (C4-8). Publishes are nacked in the meantime. A
  quorum queue elects a new leader within a second.

rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: orders, durable: true, declare_on: rabbit1, arguments: { x-queue-type: classic } }

workloads:
  - { name: till, publish: { routing_key: orders, via: rabbit2, rate: 5/s, messages: 100, start: 1s, confirms: true } }
  - { name: clerk, consume: { queue: orders, via: rabbit2 } }

chaos:
  - { at: 10s, kill: rabbit1 }
settle: 70s
matrix:
  queues.orders.arguments.x-queue-type: [classic, quorum]

expect:
  hazard:
    id: HAZ4-8
    rule: C4-9
    outcome: lost
    confirmed: 0
    cells: { queues.orders.arguments.x-queue-type: classic }
    shows:
      timeline:
        - { event: channel_closed, workload: clerk, code: 404, before: 70s, never: true }
        - { event: channel_closed, workload: clerk, code: 404, after: 70s, before: 75s }
  other_damage: any
