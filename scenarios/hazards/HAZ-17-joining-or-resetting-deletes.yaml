# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-17-joining-or-resetting-deletes
description: >-
  HAZ-17. Running `reset` removes a node from its cluster and deletes all its data, including the only replica of a
  durable queue (CLU-6). A queue with a mirror on another node has already failed over when the node stopped.
rabbitmq: "3.10"
nodes: [rabbit1, rabbit2]
policies:
  - { name: replicas, pattern: "^orders$", definition: { ha-mode: exactly, ha-params: 1, ha-sync-mode: automatic } }
queues:
  - { name: orders, durable: true, declare_on: rabbit1 }

workloads:
  - { name: till, publish: { routing_key: orders, via: rabbit1, rate: 100/s, messages: 100, start: 500ms, confirms: true } }

chaos:
  - { at: 4s, rabbitmqctl: "stop_app", on: rabbit1 }
  - { at: 8s, rabbitmqctl: "reset", on: rabbit1 }
  - { at: 12s, rabbitmqctl: "start_app", on: rabbit1 }
settle: 10s
matrix:
  policies.replicas.definition.ha-params: [1, 2]

expect:
  hazard:
    id: HAZ-17
    rule: CLU-6
    outcome: lost
    messages: 100
    confirmed: 100
    cells: { policies.replicas.definition.ha-params: 1 }
  messages: { confirmed: 100 }
  other_damage: any
