# yaml-language-server: $schema=../scenario.schema.json
name: U-HAZ-01-flags-after-a-forgotten-node
description: >-
  U-HAZ-1. Two of three nodes are upgraded from 3.13 to 4.2, and the third is abandoned and forgotten. Its removal
  silently leaves every quorum queue on the 3.13 state machine (U-32). Once the feature flags are enabled, channels use
  the 4.0 command format, and the queue confirms publishes but ignores them (U-35). If no node is forgotten, the flags
  cannot be enabled, and nothing is lost.

rabbitmq: "3.13"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: orders, declare_on: rabbit1, arguments: { x-queue-type: quorum } }
workloads:
  - { name: till, publish: { routing_key: orders, via: [rabbit1, rabbit2], rate: 20/s, stop: 50s, confirms: true } }

chaos:
  - { at: 1s, upgrade: [rabbit1, rabbit2], to: "4.2", pause: 3s }
  - { at: 20s, rabbitmqctl: stop, on: rabbit3 }
  - { at: 25s, rabbitmqctl: forget_cluster_node rabbit3, on: rabbit1 }
  - { at: 40s, rabbitmqctl: enable_feature_flag all, on: rabbit1 }
settle: 5s
drain: false
matrix:
  chaos.2.rabbitmqctl: [forget_cluster_node rabbit3, list_users]

expect:
  hazard: { id: U-HAZ-1, rule: U-35, outcome: lost, cells: { chaos.2.rabbitmqctl: forget_cluster_node rabbit3 } }
  other_damage: any
