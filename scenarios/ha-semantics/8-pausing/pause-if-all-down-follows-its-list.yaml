# yaml-language-server: $schema=../../scenario.schema.json
name: pause-if-all-down-follows-its-list
description: >-
  With `pause_if_all_down`, the nodes that reach no listed node confirm nothing more and pause until they reach
  one, even if they are the majority.
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 8s
cluster_partition_handling: { pause_if_all_down: { nodes: [rabbit1], recover: ignore } }
policies:
  - { name: ha, pattern: ^orders$, definition: { ha-mode: all, ha-sync-mode: automatic } }
queues:
  - { name: orders, declare_on: rabbit1 }
workloads:
  - { name: shop, publish: { routing_key: orders, via: rabbit1, rate: 2/s, stop: 10s, confirms: true } }
chaos:
  - { at: 4s, partition: [rabbit1], for: 60s }
settle: 25s
matrix:
  cluster_partition_handling.pause_if_all_down.nodes.0: [rabbit1, rabbit2]
expect:
  lost: 0
  unconfirmed: any
  ends: healthy
  timeline: [{ event: node_resumed, before: 64s, never: true }]
  when:
    rabbit1:
      timeline:
        - { event: node_paused, node: rabbit1, never: true }
        - { event: node_paused, node: [rabbit2, rabbit3], count: 2 }
    rabbit2:
      timeline:
        - { event: node_paused, node: rabbit1 }
        - { event: node_paused, node: [rabbit2, rabbit3], never: true }
