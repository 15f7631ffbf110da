# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-13-paused-node-takes-its-queues-with-it
description: >-
  HAZ-13. With `pause_minority`, a node in the minority pauses while it hosts the only replica of a queue. Transient
  messages are lost although they were confirmed (PAR-9), and persistent ones are only delayed. A mirror on the other
  side preserves both.
rabbitmq: "3.10"
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 4s
cluster_partition_handling: pause_minority
policies:
  - { name: replicas, pattern: "^orders$", definition: { ha-mode: exactly, ha-params: 1 } }
queues:
  - { name: orders, durable: true, declare_on: rabbit1 }

workloads:
  - { name: till, publish: { routing_key: orders, via: rabbit2, rate: 100/s, messages: 100, start: 500ms, confirms: true, persistent: false } }

chaos:
  - { at: 2s, partition: [[rabbit1], [rabbit2, rabbit3]], for: 8s }
settle: 15s
matrix:
  workloads.till.publish.persistent: [false, true]
  policies.replicas.definition.ha-params: [1, 3]

expect:
  hazard:
    id: HAZ-13
    rule: PAR-9
    outcome: lost
    messages: 100
    confirmed: 100
    cells: { workloads.till.publish.persistent: false, policies.replicas.definition.ha-params: 1 }
  messages: { confirmed: 100 }
  other_damage: any
