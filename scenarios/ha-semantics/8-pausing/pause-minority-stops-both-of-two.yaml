# yaml-language-server: $schema=../../scenario.schema.json
name: pause-minority-stops-both-of-two
description: >-
  With `pause_minority` and two nodes, neither is a majority, so a partition pauses both until it heals.
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2]
net_ticktime: 8s
cluster_partition_handling: pause_minority
policies:
  - { name: ha, pattern: ^orders$, definition: { ha-mode: all } }
queues:
  - { name: orders, declare_on: rabbit1 }
workloads:
  - { name: shop, publish: { routing_key: orders, via: rabbit1, messages: 10, start: 1s, confirms: true } }
chaos:
  - { at: 4s, partition: [rabbit1], for: 40s }
settle: 25s
expect:
  timeline:
    - { event: node_paused, node: rabbit1 }
    - { event: node_paused, node: rabbit2 }
    - { event: node_resumed, before: 44s, never: true }
  ends: healthy
