# yaml-language-server: $schema=../scenario.schema.json
name: HAZ4-11-record-without-a-process
description: >-
  HAZ4-11. A queue is deleted on a partitioned node. Its process and messages are gone, but its record stays, because
  deleting that needs quorum (C4-14). After the partition heals, the whole cluster lists a queue that has no process:
  publishes are nacked, and a passive declaration fails with 404 after a minute. Once it is deleted a second time, it
  can be redeclared.

rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: orders, durable: true, declare_on: rabbit1 }

workloads:
  - { name: till, publish: { routing_key: orders, via: rabbit2, rate: 20/s, messages: 100, start: 70s, confirms: true } }

chaos:
  - { at: 5s, partition: [[rabbit1], [rabbit2, rabbit3]], for: 50s }
  - { at: 10s, amqp: { queue.delete: { queue: orders } }, via: rabbit1 }
  - { at: 60s, amqp: { queue.declare: { queue: orders, passive: true } }, via: rabbit2 }
  - { at: 62s, amqp: { queue.declare: { queue: orders, durable: true } }, via: rabbit2 }
settle: 50s
matrix:
  chaos.2.amqp:
    - &look { queue.declare: { queue: orders, passive: true } }
    - { queue.delete: { queue: orders } }

expect:
  hazard: { id: HAZ4-11, rule: C4-14, outcome: lost, messages: 100, confirmed: 0, cells: { chaos.2.amqp: *look } }
  other_damage: any
