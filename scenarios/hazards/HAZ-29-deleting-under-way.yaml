# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-29-deleting-under-way
description: >-
  HAZ-29. A queue is deleted while publishes are waiting for an fsync. The broker confirms all of them as if they were
  safe (BRK-52), but they are gone. With `if_empty`, the delete fails with 406.
rabbitmq: "3.10"
nodes: [rabbit1]
disks: { rabbit1: { fsync: 300ms } }
queues:
  - { name: orders, durable: true }

workloads:
  - { name: till, publish: { routing_key: orders, rate: 100/s, messages: 100, start: 1s, confirms: true } }

chaos:
  - { at: 2s, amqp: { queue.delete: { queue: orders, if_empty: false } }, via: rabbit1 }
settle: 5s
matrix:
  chaos.0.amqp.queue.delete.if_empty: [false, true]

expect:
  hazard:
    id: HAZ-29
    rule: BRK-52
    cells: { chaos.0.amqp.queue.delete.if_empty: false }
    shows:
      messages: { confirmed: 100, purged: 100, drained: 0 }
  other_damage: any
