name: t24-partition-then-kill
description: "pause_minority: one node is partitioned and another killed, leaving no majority."
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 5s
cluster_partition_handling: pause_minority
policies:
  - { name: ha-all, pattern: "^ha\\.", definition: { ha-mode: all, ha-sync-mode: automatic } }
queues:
  - { name: ha.q, durable: true, declare_on: rabbit1 }
workloads:
  - { name: pub1, publish: { routing_key: ha.q, via: rabbit1, rate: 20/s, start: 1s, stop: 46s, confirms: true } }
  - { name: pub3, publish: { routing_key: ha.q, via: rabbit3, rate: 20/s, start: 1s, stop: 46s, confirms: true } }
chaos:
  - { at: 6s, partition: [[rabbit1], [rabbit2, rabbit3]], for: 20s }
  - { at: 18s, kill: rabbit2 }
  - { at: 36s, start: rabbit2 }
settle: 12s
