name: t24-quorum-follower-frozen
description: "pause_minority: a quorum queue's follower freezes for 16 s, with clients connected to it."
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 5s
cluster_partition_handling: pause_minority
queues:
  - { name: qq, durable: true, declare_on: rabbit1, arguments: { x-queue-type: quorum } }
workloads:
  - { name: pub1, publish: { routing_key: qq, via: rabbit1, rate: 30/s, start: 1s, stop: 40s, confirms: true } }
  - { name: pub2, publish: { routing_key: qq, via: rabbit2, rate: 20/s, start: 1s, stop: 40s, confirms: true } }
  - { name: con2, consume: { queue: qq, via: rabbit2, prefetch: 10, processing_time: 5ms, start: 1s } }
  - { name: con3, consume: { queue: qq, via: rabbit3, prefetch: 10, processing_time: 5ms, start: 1s } }
chaos:
  - { at: 7s, freeze: rabbit2, for: 16s }
settle: 14s
