# yaml-language-server: $schema=../../scenario.schema.json
name: forgetting-a-node-deletes-its-queues
description: >-
  `forget_cluster_node` deletes the durable queues that only the forgotten node had, so they can be declared
  again, empty.
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2]
queues:
  - { name: orders, declare_on: rabbit1 }
workloads:
  - { name: shop, publish: { routing_key: orders, via: rabbit1, messages: 10, start: 1s, confirms: true } }
chaos:
  - { at: 4s, kill: rabbit1 }
  - { at: 6s, rabbitmqctl: forget_cluster_node rabbit1, on: rabbit2 }
  - { at: 14s, amqp: { queue.declare: { queue: orders, durable: true } }, via: rabbit2 }
settle: 5s
expect:
  lost: 10
  at: [{ time: end, queues: { orders: { leader: rabbit2 } } }]
