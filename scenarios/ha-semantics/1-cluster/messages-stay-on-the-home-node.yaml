# yaml-language-server: $schema=../../scenario.schema.json
name: messages-stay-on-the-home-node
description: >-
  Every node has the exchanges and bindings and serves any queue, but the messages of a queue without mirrors
  are only on its home node.
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2, rabbit3]
exchanges:
  - { name: sales, type: fanout }
queues:
  - { name: orders, declare_on: rabbit1 }
workloads:
  - { name: shop, publish: { exchange: sales, via: rabbit2, messages: 10, start: 3s, confirms: true } }
  - { name: warehouse, consume: { queue: orders, via: rabbit3, start: 8s } }
chaos:
  - { at: 1s, amqp: { queue.bind: { queue: orders, exchange: sales } }, via: rabbit3 }
  - { at: 6s, kill: rabbit1 }
settle: 10s
matrix:
  chaos.1.kill: [rabbit1, rabbit2]
expect:
  other_damage: any
  messages: { confirmed: 10 }
  when:
    rabbit1: { processed: 0, ends: queue_down }
    rabbit2: { processed: 10 }
