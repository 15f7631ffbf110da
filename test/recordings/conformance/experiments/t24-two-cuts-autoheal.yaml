name: t24-two-cuts-autoheal
description: "autoheal: two consecutive partitions of different nodes, with publishers that resend."
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 5s
cluster_partition_handling: autoheal
policies:
  - { name: ha-all, pattern: "^ha\\.", definition: { ha-mode: all, ha-sync-mode: automatic } }
queues:
  - { name: ha.q, durable: true, declare_on: rabbit1 }
workloads:
  - { name: pub1, publish: { routing_key: ha.q, via: [rabbit1, rabbit3], rate: 15/s, start: 1s, stop: 58s, confirms: true, republish_unconfirmed: true } }
  - { name: pub2, publish: { routing_key: ha.q, via: [rabbit2, rabbit3], rate: 15/s, start: 1s, stop: 58s, confirms: true, republish_unconfirmed: true } }
  - { name: con3, consume: { queue: ha.q, via: rabbit3, prefetch: 10, processing_time: 5ms, start: 1s } }
chaos:
  - { at: 6s, partition: [[rabbit1], [rabbit2, rabbit3]], for: 10s }
  - { at: 32s, partition: [[rabbit2], [rabbit1, rabbit3]], for: 10s }
settle: 10s
