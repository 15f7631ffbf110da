name: t24-returned-in-partition
description: "ignore: an unmirrored queue's node is partitioned, with mandatory publishers on both sides."
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 5s
cluster_partition_handling: ignore
queues:
  - { name: work, durable: true, declare_on: rabbit1 }
workloads:
  - { name: pub1, publish: { routing_key: work, via: rabbit1, rate: 20/s, start: 1s, stop: 36s, confirms: true, mandatory: true } }
  - { name: pub2, publish: { routing_key: work, via: rabbit2, rate: 30/s, start: 1s, stop: 36s, confirms: true, mandatory: true } }
  - { name: stays, consume: { queue: work, via: rabbit3, prefetch: 10, processing_time: 5ms, start: 1s } }
  - { name: leaves, consume: { queue: work, via: rabbit2, prefetch: 10, processing_time: 5ms, start: 1s, resubscribe: false } }
chaos:
  - { at: 8s, partition: [[rabbit1], [rabbit2, rabbit3]], for: 16s }
settle: 8s
