name: s6-freeze-pause
description: The node of the leader is frozen under pause_minority.
rabbitmq: 3.13.7
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 8s
cluster_partition_handling: pause_minority
policies: [{ name: ha, pattern: "^orders$", definition: { ha-mode: all, ha-sync-mode: automatic } }]
queues: [{ name: orders, declare_on: rabbit1 }]
workloads:
  - { name: shop, publish: { routing_key: orders, via: [rabbit1, rabbit2, rabbit3], rate: 5/s, stop: 34s, confirms: true, republish_unconfirmed: true } }
  - { name: warehouse, consume: { queue: orders, via: [rabbit2, rabbit3, rabbit1], prefetch: 10 } }
chaos:
  - { at: 4s, freeze: rabbit1, for: 20s }
settle: 20s
