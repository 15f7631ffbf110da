# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-25-transient-queue-goes-with-its-node
description: >-
  HAZ-25. The node of a transient queue is partitioned but still running. The other nodes declare it down and delete the queue
  (BRK-15), so after the network heals, clients on their side cannot reach its messages. A durable queue keeps its definition.
rabbitmq: "3.10"
nodes: [rabbit1, rabbit2]
net_ticktime: 4s
queues:
  - { name: orders, durable: false, declare_on: rabbit1 }

workloads:
  - { name: till, publish: { routing_key: orders, via: rabbit1, rate: 100/s, messages: 100, start: 500ms, confirms: true } }

chaos:
  - { at: 2s, kill: rabbit1 }
  - { at: 6s, start: rabbit1 }
settle: 12s
matrix:
  queues.orders.durable: [false, true]

expect:
  hazard:
    id: HAZ-25
    rule: BRK-15
    outcome: lost
    messages: 100
    cells: { queues.orders.durable: false }
  other_damage: any
