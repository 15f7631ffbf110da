# yaml-language-server: $schema=../scenario.schema.json
name: U-HAZ-12-queue-declared-anew-during-the-upgrade
description: >-
  U-HAZ-12. While rabbit3 is down for its upgrade, a quorum queue is deleted and redeclared. Members identify each other
  by queue name (Q4-40), and rabbit3 comes back with the old queue's log, which is longer than the new one. It is
  elected when the next node stops, and the other members replace confirmed messages with the old ones. A new queue with
  a different name is safe.

rabbitmq: "4.1"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: orders, declare_on: rabbit1, arguments: { x-queue-type: quorum } }
workloads:
  - { name: last-year, publish: { routing_key: orders, via: rabbit2, rate: 50/s, messages: 100, start: 1s, confirms: true } }
  - { name: till, publish: { routing_key: orders, via: rabbit2, rate: 20/s, messages: 20, start: 24s, confirms: true } }
  - { name: warehouse, consume: { queue: orders, via: rabbit3, start: 65s } }

chaos:
  - { at: 5s, rabbitmqctl: stop, on: rabbit3 }
  - { at: 9s, amqp: { queue.delete: { queue: orders } }, via: rabbit1 }
  - { at: 17s, amqp: { queue.declare: { queue: orders, durable: true, arguments: { x-queue-type: quorum } } }, via: rabbit1 }
  - { at: 30s, start: rabbit3, to: "4.2" }
  - { at: 40s, upgrade: [rabbit1, rabbit2], to: "4.2", pause: 3s }
settle: 15s

expect:
  hazard:
    id: U-HAZ-12
    rule: Q4-40
    shows:
      messages: { confirmed_lost: 20 }
  other_damage: any
