# yaml-language-server: $schema=../../scenario.schema.json
name: short-partition-goes-unnoticed
description: >-
  Partitions that are well below `net_ticktime` only delay messages, even if they add up to more: no node is
  declared down, and nothing is lost.
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2]
net_ticktime: 20s
policies:
  - { name: ha, pattern: ^orders$, definition: { ha-mode: all } }
queues:
  - { name: orders, declare_on: rabbit1 }
workloads:
  - { name: shop, publish: { routing_key: orders, via: rabbit2, rate: 2/s, stop: 60s, confirms: true } }
chaos:
  - { at: 4s, partition: [rabbit1], for: 10s, repeat: 3, every: 20s }
settle: 10s
expect:
  lost: 0
  unconfirmed: 0
  outage: ">= 9s"
  timeline: [{ event: nodedown, never: true }]
