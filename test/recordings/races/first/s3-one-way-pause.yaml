name: s3-one-way-pause
description: The link from the leader to one mirror fails under pause_minority, on a busy machine.
rabbitmq: 3.13.7
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 8s
cluster_partition_handling: pause_minority
policies: [{ name: ha, pattern: "^orders$", definition: { ha-mode: all, ha-sync-mode: automatic } }]
queues: [{ name: orders, declare_on: rabbit1 }]
workloads:
  - { name: shop, publish: { routing_key: orders, via: [rabbit1, rabbit2, rabbit3], rate: 5/s, stop: 38s, confirms: true, republish_unconfirmed: true } }
  - { name: warehouse, consume: { queue: orders, via: [rabbit2, rabbit3, rabbit1], prefetch: 10 } }
chaos:
  - { at: 4s, cut_one_way: [rabbit1, rabbit2], for: 25s }
settle: 20s
