name: t24-freeze-mirror-autoheal
description: "autoheal: a mirror's node freezes for 16 s, with clients connected to it."
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 5s
cluster_partition_handling: autoheal
policies:
  - { name: ha-all, pattern: "^ha\\.", definition: { ha-mode: all, ha-sync-mode: automatic } }
queues:
  - { name: ha.q, durable: true, declare_on: rabbit1 }
workloads:
  - { name: pub1, publish: { routing_key: ha.q, via: rabbit1, rate: 30/s, start: 1s, stop: 40s, confirms: true } }
  - { name: pub2, publish: { routing_key: ha.q, via: rabbit2, rate: 20/s, start: 1s, stop: 40s, confirms: true } }
  - { name: con2, consume: { queue: ha.q, via: rabbit2, prefetch: 10, processing_time: 5ms, start: 1s } }
  - { name: con3, consume: { queue: ha.q, via: rabbit3, prefetch: 10, processing_time: 5ms, start: 1s } }
chaos:
  - { at: 7s, freeze: rabbit2, for: 16s }
settle: 12s
