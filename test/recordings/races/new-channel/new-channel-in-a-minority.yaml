name: new-channel-in-a-minority
description: One channel has had confirms before the partition, and one opens during it.
rabbitmq: "3.10"
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 5s
cluster_partition_handling: pause_minority
policies: [{ name: ha, pattern: "^q", definition: { ha-mode: all, ha-sync-mode: automatic } }]
queues: [{ name: q, declare_on: rabbit1 }]
workloads:
  - { name: fresh, publish: { routing_key: q, via: rabbit1, rate: 50/s, messages: 50, start: 3s, confirms: true } }
  - { name: old, publish: { routing_key: q, via: rabbit1, rate: 10/s, messages: 40, confirms: true } }
chaos: [{ at: 2s, partition: [[rabbit1], [rabbit2, rabbit3]], for: 10s }]
settle: 8s
