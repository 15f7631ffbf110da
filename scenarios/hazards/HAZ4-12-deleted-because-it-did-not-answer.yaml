# yaml-language-server: $schema=../scenario.schema.json
name: HAZ4-12-deleted-because-it-did-not-answer
description: >-
  HAZ4-12. The only node of a classic queue is down, and a script deletes and redeclares the queue. Both steps succeed
  immediately, and the shop is back in business. When the node returns, it finds that its queue was deleted, and erases
  200 confirmed orders (C4-13). A script that only declares the queue passively gets an error and loses nothing.

rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: orders, durable: true, declare_on: rabbit1 }

workloads:
  - { name: till, publish: { routing_key: orders, via: rabbit2, rate: 50/s, messages: 200, start: 1s, confirms: true } }

chaos:
  - { at: 10s, kill: rabbit1 }
  - { at: 12s, amqp: { queue.delete: { queue: orders } }, via: rabbit2 }
  - { at: 14s, amqp: { queue.declare: { queue: orders, durable: true } }, via: rabbit2 }
  - { at: 20s, start: rabbit1 }
settle: 10s
matrix:
  chaos.1.amqp:
    - &tidy { queue.delete: { queue: orders } }
    - { queue.declare: { queue: orders, passive: true } }

expect:
  hazard: { id: HAZ4-12, rule: C4-13, outcome: lost, messages: 200, confirmed: 200, cells: { chaos.1.amqp: *tidy } }
  messages: { confirmed: 200 }
  other_damage: any
