# yaml-language-server: $schema=../scenario.schema.json
name: HAZ4-Q-01-deleted-queue-comes-back
description: >-
  HAZ4-Q-1. While rabbit3 is partitioned, a quorum queue is deleted and redeclared. Members identify each other by queue
  name (Q4-40), so when rabbit3 rejoins, its member of the old queue is treated as part of the new one. Its clients
  receive the deleted messages instead of the confirmed ones. A new queue with a different name is safe.

rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 5s
queues:
  - { name: orders, durable: true, declare_on: rabbit1, arguments: { x-queue-type: quorum } }

workloads:
  - { name: last-year, publish: { routing_key: orders, via: rabbit2, rate: 50/s, messages: 100, start: 1s, confirms: true } }
  - { name: till, publish: { routing_key: orders, via: rabbit2, rate: 20/s, messages: 20, start: 40s, confirms: true } }
  - { name: warehouse, consume: { queue: orders, via: rabbit3, start: 65s } }

chaos:
  - { at: 5s, partition: [[rabbit3], [rabbit1, rabbit2]], for: 45s }
  - { at: 14s, amqp: { queue.delete: { queue: orders } }, via: rabbit1 }
  - { at: 34s, amqp: { queue.declare: { queue: orders, durable: true, arguments: { x-queue-type: quorum } } }, via: rabbit1 }
settle: 30s

expect:
  hazard: { id: HAZ4-Q-1, rule: Q4-40, outcome: lost, messages: 20, confirmed: 20 }
  other_damage: any
# Reported by a user: https://github.com/rabbitmq/rabbitmq-server/issues/12366
