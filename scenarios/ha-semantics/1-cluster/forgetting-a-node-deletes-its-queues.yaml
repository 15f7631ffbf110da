# yaml-language-server: $schema=../../scenario.schema.json
name: forgetting-a-node-deletes-its-queues
description: >-
  `forget_cluster_node` refuses a running node, and deletes the durable queues that only a dead node had, with
  their bindings, and that node cannot rejoin.
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2]
queues:
  - { name: orders, declare_on: rabbit1 }
  - { name: invoices, declare_on: rabbit2 }
bindings:
  - { exchange: amq.fanout, queue: orders }
  - { exchange: amq.fanout, queue: invoices }
workloads:
  - { name: shop, publish: { exchange: amq.fanout, via: rabbit1, messages: 10, start: 1s, stop: 3s, confirms: true } }
  - { name: late, publish: { exchange: amq.fanout, via: rabbit2, messages: 5, start: 22s, confirms: true } }
chaos:
  - { at: 2s, rabbitmqctl: forget_cluster_node rabbit2, on: rabbit1 }
  - { at: 9s, kill: rabbit1 }
  - { at: 11s, rabbitmqctl: forget_cluster_node rabbit1, on: rabbit2 }
  - { at: 19s, amqp: { queue.declare: { queue: orders, durable: true } }, via: rabbit2 }
  - { at: 20s, start: rabbit1 }
settle: 15s
expect:
  messages: { drained_deliveries: 15 }
  queues: { invoices: { drained_deliveries: 15 } }
  other_damage: any
  timeline: [{ event: operator, on: rabbit1, fails: true }, { event: node_started, never: true }]
  at: [{ time: end, queues: { orders: { leader: rabbit2 } } }]
