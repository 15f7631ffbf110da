# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-18-forgetting-a-node-forgets-its-queues
description: >-
  HAZ-18. A node is down, and an operator removes it with `forget_cluster_node`. This deletes the durable queue that
  only it hosted, whose confirmed messages would otherwise have come back with the node (CLU-19). A queue with a mirror
  on another node failed over long before.
rabbitmq: "3.10"
nodes: [rabbit1, rabbit2]
policies:
  - { name: replicas, pattern: "^orders$", definition: { ha-mode: exactly, ha-params: 1, ha-sync-mode: automatic } }
queues:
  - { name: orders, durable: true, declare_on: rabbit1 }

workloads:
  - { name: till, publish: { routing_key: orders, via: rabbit2, rate: 100/s, messages: 100, start: 500ms, confirms: true } }

chaos:
  - { at: 4s, kill: rabbit1 }
  - { at: 8s, rabbitmqctl: "forget_cluster_node rabbit1", on: rabbit2 }
settle: 8s
matrix:
  policies.replicas.definition.ha-params: [1, 2]

expect:
  hazard:
    id: HAZ-18
    rule: CLU-19
    outcome: lost
    messages: 100
    confirmed: 100
    cells: { policies.replicas.definition.ha-params: 1 }
  messages: { confirmed: 100 }
  other_damage: any
