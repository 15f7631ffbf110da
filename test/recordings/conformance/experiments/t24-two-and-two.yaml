name: t24-two-and-two
description: "pause_minority: four nodes split into two pairs."
nodes: [rabbit1, rabbit2, rabbit3, rabbit4]
net_ticktime: 5s
cluster_partition_handling: pause_minority
policies:
  - { name: ha-all, pattern: "^ha\\.", definition: { ha-mode: all, ha-sync-mode: automatic } }
queues:
  - { name: ha.q, durable: true, declare_on: rabbit1 }
workloads:
  - { name: pub1, publish: { routing_key: ha.q, via: rabbit1, rate: 20/s, start: 1s, stop: 44s, confirms: true } }
  - { name: pub4, publish: { routing_key: ha.q, via: rabbit4, rate: 20/s, start: 1s, stop: 44s, confirms: true } }
chaos:
  - { at: 6s, partition: [[rabbit1, rabbit2], [rabbit3, rabbit4]], for: 22s }
settle: 8s
