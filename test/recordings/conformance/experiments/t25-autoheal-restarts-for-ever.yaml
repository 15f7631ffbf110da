name: t25-autoheal-restarts-for-ever
description: "autoheal keeps restarting one node every minute after a 16 s partition."
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 5s
cluster_partition_handling: autoheal
policies:
  - { name: ha-all, pattern: "^ha\\.", definition: { ha-mode: all, ha-sync-mode: automatic } }
queues:
  - { name: ha.q, durable: true, declare_on: rabbit1 }
workloads:
  - { name: pub2, publish: { routing_key: ha.q, via: rabbit2, rate: 10/s, start: 1s, stop: 90s, confirms: true } }
  - { name: con3, consume: { queue: ha.q, via: rabbit3, prefetch: 10, processing_time: 5ms, start: 1s } }
chaos:
  - { at: 4s, partition: [[rabbit1], [rabbit2, rabbit3]], for: 16s }
settle: 10s
