# yaml-language-server: $schema=../scenario.schema.json
name: HAZ4-22-hung-consumer-keeps-its-messages
description: >-
  HAZ4-22. One of two consumers hangs with 10 unacknowledged orders but stays connected. `consumer_timeout` only applies
  to quorum queues (B4-10), so a classic queue waits forever. A quorum queue redelivers the orders to the other consumer
  after a minute.

rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
config: { consumer_timeout: 60000 }
queues:
  - { name: orders, durable: true, arguments: { x-queue-type: classic } }

workloads:
  - { name: till, publish: { routing_key: orders, rate: 50/s, messages: 100, start: 1s, stop: 5s, confirms: true } }
  - { name: hung, consume: { queue: orders, prefetch: 10, ack: never } }
  - { name: clerk, consume: { queue: orders, prefetch: 10 } }
settle: 180s
matrix:
  queues.orders.arguments.x-queue-type: [classic, quorum]

expect:
  hazard:
    id: HAZ4-22
    cells: { queues.orders.arguments.x-queue-type: classic }
    shows:
      at: [{ time: before_drain, queues: { orders: { messages_unacknowledged: 10 } } }]
  other_damage: any
