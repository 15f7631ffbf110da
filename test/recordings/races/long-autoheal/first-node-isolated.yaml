name: first-node-isolated
description: A long partition isolates the first node. The run lasts long enough for autoheal to restart a node twice more.
rabbitmq: 3.13.7
nodes: [rabbit1, rabbit2, rabbit3]
cluster_partition_handling: autoheal
net_ticktime: 10s
queues:
  - { name: orders, type: quorum, declare_on: rabbit1 }
workloads:
  - { name: shop, publish: { routing_key: orders, via: [rabbit2, rabbit3, rabbit1], rate: 2/s, stop: 75s, confirms: true, republish_unconfirmed: true } }
  - { name: warehouse, consume: { queue: orders, via: [rabbit3, rabbit2, rabbit1], prefetch: 10 } }
chaos:
  - { at: 4250ms, partition: [[rabbit1], [rabbit2, rabbit3]], for: 62s }
settle: 140s
