# yaml-language-server: $schema=../../scenario.schema.json
name: pause-minority-stops-the-minority
description: >-
  With `pause_minority`, an isolated leader confirms nothing more and pauses, while the majority carries on, and
  it rejoins afterwards.
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 8s
cluster_partition_handling: pause_minority
policies:
  - { name: ha, pattern: ^orders$, definition: { ha-mode: all, ha-sync-mode: automatic } }
queues:
  - { name: orders, declare_on: rabbit1 }
workloads:
  - { name: left, publish: { routing_key: orders, via: rabbit1, rate: 2/s, stop: 10s, confirms: true } }
  - { name: right, publish: { routing_key: orders, via: rabbit2, messages: 10, start: 32s, confirms: true } }
chaos:
  - { at: 4s, partition: [rabbit1], for: 40s }
settle: 25s
expect:
  lost: 0
  unconfirmed: ">= 10"
  ends: healthy
  workloads: { right: { confirmed: 10 } }
  timeline:
    - { event: node_paused, node: rabbit1 }
    - { event: node_resumed, node: rabbit1, before: 44s, never: true }
    - { event: node_paused, node: [rabbit2, rabbit3], never: true }
