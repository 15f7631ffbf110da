name: t24-one-way-autoheal
description: "autoheal: an 18 s asymmetric partition from the leader's node."
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 5s
cluster_partition_handling: autoheal
policies:
  - { name: ha-all, pattern: "^ha\\.", definition: { ha-mode: all, ha-sync-mode: automatic } }
queues:
  - { name: ha.q, durable: true, declare_on: rabbit1 }
workloads:
  - { name: pub1, publish: { routing_key: ha.q, via: rabbit1, rate: 25/s, start: 1s, stop: 40s, confirms: true } }
  - { name: pub2, publish: { routing_key: ha.q, via: rabbit2, rate: 25/s, start: 1s, stop: 40s, confirms: true } }
  - { name: con3, consume: { queue: ha.q, via: rabbit3, prefetch: 10, processing_time: 5ms, start: 1s } }
chaos:
  - { at: 6s, cut_one_way: [rabbit1, rabbit2], for: 18s }
settle: 10s
