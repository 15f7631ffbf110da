# yaml-language-server: $schema=../scenario.schema.json
name: U-HAZ-38-clean-stop-beside-mirrors
description: >-
  U-HAZ-38. A 3.13 cluster with a mirroring policy is shut down completely and started as 4.2. Every node stops
  gracefully, but rabbit1 hosts replicas of mirrored queues, so its message store counts as unclean and its other queues
  come back empty (U-41). If the policy is removed before the first node stops, nothing is lost.

rabbitmq: "3.13"
nodes: [rabbit1, rabbit2, rabbit3]
policies: [{ name: ha, pattern: "^ha", definition: { ha-mode: all, ha-sync-mode: automatic } }]
queues:
  - { name: ha.orders, declare_on: rabbit3 }
  - { name: jobs, declare_on: rabbit1 }
workloads:
  - { name: till, publish: { routing_key: jobs, via: rabbit2, rate: 100/s, messages: 100, confirms: true } }

chaos:
  - { at: 1500ms, rabbitmqctl: list_policies, on: rabbit2 }
  - { at: 3s, rabbitmqctl: stop, on: rabbit1 }
  - { at: 4s, rabbitmqctl: stop, on: rabbit2 }
  - { at: 5s, rabbitmqctl: stop, on: rabbit3 }
  - { at: 8s, start: [rabbit1, rabbit2, rabbit3], to: "4.2" }
settle: 15s
matrix:
  chaos.0.rabbitmqctl: [list_policies, remove_classic_queue_mirroring_from_policies]

expect:
  hazard:
    { id: U-HAZ-38, rule: U-41, outcome: lost, confirmed: 100, cells: { chaos.0.rabbitmqctl: list_policies } }
  other_damage: any
