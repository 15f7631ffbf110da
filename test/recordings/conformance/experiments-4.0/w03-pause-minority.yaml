name: w03-pause-minority
description: "pause_minority on 4.0: the partitioned node pauses with its classic queue, and a quorum queue continues."
rabbitmq: "4.0"
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 5s
cluster_partition_handling: pause_minority
queues:
  - { name: orders, declare_on: rabbit1 }
  - { name: safe, type: quorum, declare_on: rabbit1 }
workloads:
  - { name: shop, publish: { routing_key: orders, via: rabbit2, rate: 10/s, stop: 45s, confirms: true } }
  - { name: bank, publish: { routing_key: safe, via: rabbit2, rate: 10/s, stop: 45s, confirms: true } }
  - { name: warehouse, consume: { queue: orders, via: rabbit3, prefetch: 10 } }
  - { name: vault, consume: { queue: safe, via: rabbit3, prefetch: 10 } }
chaos:
  - { at: 8s, partition: [[rabbit1], [rabbit2, rabbit3]], for: 20s }
settle: 12s
