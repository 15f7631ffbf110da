# yaml-language-server: $schema=../scenario.schema.json
name: tour
description: >-
  A network partition isolates the leader of a mirrored queue for two minutes. Both sides go on, which is a split-brain.
  When the network heals, `autoheal` restarts one side and discards the messages that it had confirmed (HAZ-8).
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2, rabbit3]
cluster_partition_handling: autoheal
net_ticktime: 60s
links:
  - { between: [[rabbit1], [rabbit2, rabbit3]], latency: 100us }
queues:
  - { name: orders, declare_on: rabbit1 }
policies:
  - { name: ha, pattern: ^orders$, definition: { ha-mode: all, ha-sync-mode: automatic } }
workloads:
  - name: shop
    publish: { routing_key: orders, via: [rabbit1, rabbit2, rabbit3], rate: 10/s, stop: 3m, confirms: true }
  - name: warehouse
    consume: { queue: orders, via: [rabbit2, rabbit3, rabbit1], prefetch: 10, concurrency: 10, processing_time: 600ms }
chaos:
  - { at: 20s, partition: [rabbit1], for: 2m }
# Every bundled scenario states what it shows.
expect:
  lost: { min: 1 }
  ends: [healthy, partitioned]
