# yaml-language-server: $schema=../../scenario.schema.json
name: quorum-counts-members-not-nodes
description: >-
  A quorum queue needs a majority of its own members, so with two of them it does not survive a failure, even in
  a cluster of three.
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: orders, type: quorum, declare_on: rabbit1, arguments: { x-quorum-initial-group-size: 3 } }
workloads:
  - { name: shop, publish: { routing_key: orders, via: rabbit2, messages: 10, start: 8s, confirms: true } }
chaos:
  - { at: 3s, kill: rabbit1 }
settle: 12s
matrix:
  queues.orders.arguments.x-quorum-initial-group-size: [3, 2]
expect:
  other_damage: any
  when:
    3: { messages: { confirmed: 10 } }
    2: { messages: { confirmed: 0 } }
