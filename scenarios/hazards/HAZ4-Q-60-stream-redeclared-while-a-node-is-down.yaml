# yaml-language-server: $schema=../scenario.schema.json
name: HAZ4-Q-60-stream-redeclared-while-a-node-is-down
description: >-
  HAZ4-Q-60. A stream is deleted and declared again while a node is down. The publisher's channel hears of the deletion
  only when that node is back, and publishes to the deleted writer until then (S4-38). It then confirms all those
  messages, although the new stream has none of them.

rabbitmq: "4.2"
nodes: [rabbit1, rabbit2, rabbit3]
queues: [{ name: events, type: stream, declare_on: rabbit1 }]

workloads:
  - { name: shop, publish: { routing_key: events, via: rabbit1, rate: 5/s, stop: 40s, confirms: true } }

chaos:
  - { at: 3s, kill: rabbit3, for: 22s }
  - { at: 8s, via: rabbit1, amqp: { queue.delete: { queue: events } } }
  - { at: 9s, via: rabbit1, amqp: { queue.declare: { queue: events, durable: true, arguments: { x-queue-type: stream } } } }

expect:
  hazard: { id: HAZ4-Q-60, rule: S4-38 }
  other_damage: any
