name: t20-autoheal-three-ways
description: "autoheal: a three-way partition with equal sides (PAR-20)."
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 5s
cluster_partition_handling: autoheal
policies:
  - { name: ha-all, pattern: "^ha\\.", definition: { ha-mode: all, ha-sync-mode: automatic } }
queues:
  - { name: ha.q, durable: true, declare_on: rabbit1 }
workloads:
  - { name: pub1, publish: { routing_key: ha.q, via: rabbit1, rate: 20/s, start: 1s, stop: 34s, confirms: true } }
  - { name: pub2, publish: { routing_key: ha.q, via: rabbit2, rate: 20/s, start: 1s, stop: 34s, confirms: true } }
  - { name: pub3, publish: { routing_key: ha.q, via: rabbit3, rate: 20/s, start: 1s, stop: 34s, confirms: true } }
  - { name: con1, consume: { queue: ha.q, via: rabbit1, prefetch: 10, start: 1s } }
  - { name: con2, consume: { queue: ha.q, via: rabbit2, prefetch: 10, start: 1s } }
  - { name: con3, consume: { queue: ha.q, via: rabbit3, prefetch: 10, start: 1s } }
chaos:
  - { at: 6s, partition: [[rabbit1], [rabbit2], [rabbit3]], for: 16s }
settle: 20s
