# yaml-language-server: $schema=../../scenario.schema.json
name: durable-queue-waits-for-its-node
description: >-
  While its home node is down, a durable queue keeps its messages and cannot be redeclared, but a transient
  queue is deleted and its name is free.
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2]
queues:
  - { name: orders, declare_on: rabbit1, durable: true }
workloads:
  - { name: shop, publish: { routing_key: orders, via: rabbit2, messages: 10, start: 1s, confirms: true } }
chaos:
  - { at: 3s, rabbitmqctl: stop_app, on: rabbit1 }
  - { at: 10s, amqp: { queue.declare: { queue: orders, durable: true } }, via: rabbit2 }
  - { at: 13s, rabbitmqctl: start_app, on: rabbit1 }
settle: 15s
matrix:
  queues.orders.durable: [true, false]
expect:
  when:
    true: { lost: 0, timeline: [{ event: amqp_reply, code: 404 }] }
    false: { lost: 10, timeline: [{ event: amqp_reply, code: 200 }] }
