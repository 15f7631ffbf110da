name: t20-one-way-pause-if-all-down
description: "pause_if_all_down: two successive asymmetric partitions from the listed node (PAR-28, NET-6)."
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 5s
cluster_partition_handling: { pause_if_all_down: { nodes: [rabbit1], recover: ignore } }
policies:
  - { name: ha-all, pattern: "^ha\\.", definition: { ha-mode: all, ha-sync-mode: automatic } }
queues:
  - { name: ha.q, durable: true, declare_on: rabbit2 }
workloads:
  - { name: pub1, publish: { routing_key: ha.q, via: rabbit1, rate: 50/s, start: 1s, stop: 34s, confirms: true } }
  - { name: pub2, publish: { routing_key: ha.q, via: rabbit2, rate: 50/s, start: 1s, stop: 34s, confirms: true } }
  - { name: con1, consume: { queue: ha.q, via: rabbit1, prefetch: 10, processing_time: 2ms, start: 1s } }
  - { name: con3, consume: { queue: ha.q, via: rabbit3, prefetch: 10, processing_time: 2ms, start: 1s } }
chaos:
  - { at: 6s, cut_one_way: [rabbit1, rabbit2], for: 22s }
  - { at: 12s, cut_one_way: [rabbit1, rabbit3], for: 16s }
settle: 14s
