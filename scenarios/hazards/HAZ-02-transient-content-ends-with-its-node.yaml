# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-02-transient-content-ends-with-its-node
description: >-
  HAZ-2. The node of a durable, non-mirrored queue is shut down gracefully and restarted. Transient messages are lost
  although they were confirmed (BRK-21), and there is no mirror to preserve them. Persistent messages are recovered from
  disk.
rabbitmq: "3.10"
nodes: [rabbit1, rabbit2]
queues:
  - { name: orders, durable: true, declare_on: rabbit1 }

workloads:
  - { name: till, publish: { routing_key: orders, via: rabbit2, rate: 100/s, messages: 100, start: 1s, confirms: true, persistent: false } }

chaos:
  - { at: 4s, rabbitmqctl: "stop_app", on: rabbit1 }
  - { at: 7s, rabbitmqctl: "start_app", on: rabbit1 }
settle: 8s
matrix:
  workloads.till.publish.persistent: [false, true]

expect:
  hazard: { id: HAZ-2, rule: BRK-21, outcome: lost, messages: 100, confirmed: 100, cells: { workloads.till.publish.persistent: false } }
  messages: { confirmed: 100 }
  other_damage: any
