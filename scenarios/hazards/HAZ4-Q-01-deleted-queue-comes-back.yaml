# yaml-language-server: $schema=../scenario.schema.json
name: HAZ4-Q-01-deleted-queue-comes-back
description: >-
  HAZ4-Q-1. While rabbit3 is cut off, somebody deletes a quorum queue and declares it again. Members know each other by
  the name of the queue (Q4-40). So when rabbit3 returns, its member of the old queue counts as a member of the new
  queue. Its clients get the deleted messages instead of the confirmed messages. A new queue with another name is safe.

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
