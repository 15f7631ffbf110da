# yaml-language-server: $schema=../../scenario.schema.json
name: ignore-leaves-a-split-brain
description: >-
  With `ignore`, both sides lead the queue and deliver the same messages, and the split-brain outlasts the
  partition.
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2]
net_ticktime: 8s
cluster_partition_handling: ignore
policies:
  - { name: ha, pattern: ^orders$, definition: { ha-mode: all } }
queues:
  - { name: orders, declare_on: rabbit1 }
workloads:
  - { name: shop, publish: { routing_key: orders, via: rabbit1, messages: 10, start: 1s, confirms: true } }
  - { name: left, consume: { queue: orders, via: rabbit1, start: 20s } }
  - { name: right, consume: { queue: orders, via: rabbit2, start: 20s } }
chaos:
  - { at: 4s, partition: [rabbit1], for: 40s }
settle: 15s
expect:
  duplicates: 10
  ends: partitioned
