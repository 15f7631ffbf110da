# yaml-language-server: $schema=../../scenario.schema.json
name: durable-queue-waits-for-its-node
description: >-
  While its home node is down, a durable queue keeps its messages and bindings, but takes no messages and cannot
  be redeclared, while a transient queue is deleted with both.
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2]
exchanges:
  - { name: sales, type: fanout }
queues:
  - { name: orders, declare_on: rabbit1, durable: true }
bindings:
  - { exchange: sales, queue: orders }
workloads:
  - { name: early, publish: { exchange: sales, via: rabbit2, messages: 10, start: 1s, stop: 3s, confirms: true } }
  - { name: meanwhile, publish: { exchange: sales, via: rabbit2, messages: 3, start: 9s, stop: 11s, confirms: true, mandatory: true } }
  - { name: late, publish: { exchange: sales, via: rabbit2, messages: 5, start: 28s, confirms: true, mandatory: true } }
chaos:
  - { at: 3s, rabbitmqctl: stop_app, on: rabbit1 }
  - { at: 10s, amqp: { queue.declare: { queue: orders, durable: true } }, via: rabbit2 }
  - { at: 13s, rabbitmqctl: start_app, on: rabbit1 }
settle: 18s
matrix:
  queues.orders.durable: [true, false]
expect:
  other_damage: any
  when:
    true: { lost: 0, messages: { nacked: 3, drained_deliveries: 15 }, timeline: [{ event: amqp_reply, code: 404 }] }
    false: { messages: { returned: 8, drained_deliveries: 0 }, timeline: [{ event: amqp_reply, code: 200 }] }
