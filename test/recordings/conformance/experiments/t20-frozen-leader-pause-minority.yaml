name: t20-frozen-leader-pause-minority
description: "pause_minority: the leader's node freezes for 14 s, with net_ticktime 5 s (HAZ-64, NET-9, PAR-4)."
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 5s
cluster_partition_handling: pause_minority
policies:
  - { name: ha-all, pattern: "^ha\\.", definition: { ha-mode: all, ha-sync-mode: automatic } }
queues:
  - { name: ha.q, durable: true, declare_on: rabbit1 }
workloads:
  - { name: pub1, publish: { routing_key: ha.q, via: rabbit1, rate: 50/s, start: 1s, stop: 30s, confirms: true } }
  - { name: pub2, publish: { routing_key: ha.q, via: rabbit2, rate: 50/s, start: 1s, stop: 30s, confirms: true } }
  - { name: con1, consume: { queue: ha.q, via: rabbit1, prefetch: 10, processing_time: 2ms, start: 1s } }
  - { name: con3, consume: { queue: ha.q, via: rabbit3, prefetch: 10, processing_time: 2ms, start: 1s } }
chaos:
  - { at: 6s, freeze: rabbit1, for: 14s }
settle: 12s
