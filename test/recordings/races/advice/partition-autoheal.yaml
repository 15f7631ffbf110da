name: partition-autoheal
description: ""
nodes: [rabbit1, rabbit2, rabbit3]
cluster_partition_handling: autoheal
policies:
  - { name: ha, pattern: "^orders$", definition: { ha-mode: all, ha-sync-mode: automatic } }
queues:
  - { name: orders, declare_on: rabbit1 }
workloads:
  - { name: shop, publish: { routing_key: orders, via: [rabbit1, rabbit2, rabbit3], rate: 10/s, stop: "3m", confirms: true } }
  - { name: warehouse, consume: { queue: orders, via: [rabbit2, rabbit3, rabbit1] } }
chaos:
  - { at: 20s, partition: [rabbit1], for: "2m" }
settle: 20s
rabbitmq: "3.13"
