# yaml-language-server: $schema=../scenario.schema.json
name: cluster-stays-in-two
description: >-
  A 2 min network partition occurs at minute 10, with the default `cluster_partition_handling` of `ignore`. The network heals,
  but the split-brain persists (HAZ-60): there are two queues with the same name, one with the shop and one with the warehouse.
rabbitmq: "3.10"
nodes: [rabbit1, rabbit2, rabbit3]
cluster_partition_handling: ignore
policies:
  - { name: ha-all, pattern: ".*", definition: { ha-mode: all, ha-sync-mode: automatic } }
queues:
  - { name: orders, declare_on: rabbit1 }

workloads:
  - { name: shop, publish: { routing_key: orders, via: rabbit1, rate: 10/s, stop: 40m, confirms: true } }
  - { name: warehouse, consume: { queue: orders, via: rabbit2, prefetch: 10, processing_time: 5ms } }

chaos:
  - { at: 10m, partition: [[rabbit1], [rabbit2, rabbit3]], for: 2m }
settle: 1s

expect:
  messages: { confirmed_lost: 0, drained: "> 17900" }
  at: [{ time: end, partitions: { rabbit1: [rabbit2, rabbit3] } }]
  not_recovered: any
  ends: partitioned
