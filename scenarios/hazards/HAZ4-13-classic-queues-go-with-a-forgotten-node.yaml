# yaml-language-server: $schema=../scenario.schema.json
name: HAZ4-13-classic-queues-go-with-a-forgotten-node
description: >-
  HAZ4-13. A node has been down for a long time, and an operator removes it with `forget_cluster_node`. Its classic
  queue is deleted, with its bindings (K-22). The messages are still on the node's disk, and can be recovered by
  starting it with `force_standalone_khepri_boot`. A quorum queue has replicas on other nodes.

rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: orders, durable: true, declare_on: rabbit3, arguments: { x-queue-type: classic } }

workloads:
  - { name: till, publish: { routing_key: orders, via: rabbit1, rate: 100/s, messages: 100, start: 1s, confirms: true } }

chaos:
  - { at: 5s, kill: rabbit3 }
  - { at: 8s, rabbitmqctl: "forget_cluster_node rabbit@rabbit3", on: rabbit1 }
settle: 10s
matrix:
  queues.orders.arguments.x-queue-type: [classic, quorum]

expect:
  hazard: { id: HAZ4-13, rule: K-22, outcome: lost, messages: 100, confirmed: 100, cells: { queues.orders.arguments.x-queue-type: classic } }
  messages: { confirmed: 100 }
  other_damage: any
