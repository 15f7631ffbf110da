# yaml-language-server: $schema=../../scenario.schema.json
name: khepri-starts-with-any-majority
description: >-
  With Khepri, the order of stopping does not matter: no node starts alone, and any majority starts with its
  quorum queues.
rabbitmq: "4.2"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: orders, type: quorum, declare_on: rabbit1 }
workloads:
  - { name: shop, publish: { routing_key: orders, via: rabbit1, messages: 10, start: 1s, confirms: true } }
chaos:
  - { at: 4s, kill: rabbit3 }
  - { at: 6s, kill: rabbit2 }
  - { at: 8s, kill: rabbit1 }
  - { at: 10s, start: rabbit3 }
  - { at: 26s, start: rabbit2 }
settle: 25s
expect:
  other_damage: any
  messages: { drained_deliveries: 10 }
  timeline: [{ event: node_started, node: [rabbit2, rabbit3], after: 26s, count: 2 }]
