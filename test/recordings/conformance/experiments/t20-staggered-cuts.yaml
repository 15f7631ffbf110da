name: t20-staggered-cuts
description: "pause_minority: the leader loses its peers 3 s apart, and confirms alone in between (PAR-12, HAZ-15)."
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 5s
cluster_partition_handling: pause_minority
policies:
  - { name: ha-two, pattern: "^ha\\.", definition: { ha-mode: nodes, ha-params: [rabbit1, rabbit2], ha-sync-mode: automatic } }
queues:
  - { name: ha.q, durable: true, declare_on: rabbit1 }
workloads:
  - { name: pub1, publish: { routing_key: ha.q, via: rabbit1, rate: 50/s, start: 1s, stop: 24s, confirms: true } }
  - { name: con3, consume: { queue: ha.q, via: rabbit3, prefetch: 10, start: 1s } }
chaos:
  - { at: 6s, cut: [rabbit1, rabbit2], for: 18s }
  - { at: 9s, cut: [rabbit1, rabbit3], for: 15s }
settle: 20s
