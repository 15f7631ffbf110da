name: t24-republish-across-partition
description: "ignore: publishers on both sides of a partition resend after a 2 s confirm timeout."
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 5s
cluster_partition_handling: ignore
policies:
  - { name: ha-all, pattern: "^ha\\.", definition: { ha-mode: all, ha-sync-mode: automatic } }
queues:
  - { name: ha.q, durable: true, declare_on: rabbit1 }
workloads:
  - { name: pub1, publish: { routing_key: ha.q, via: rabbit1, rate: 20/s, start: 1s, stop: 34s, confirms: true, confirm_timeout: 2s, republish_unconfirmed: true } }
  - { name: pub2, publish: { routing_key: ha.q, via: rabbit2, rate: 20/s, start: 1s, stop: 34s, confirms: true, confirm_timeout: 2s, republish_unconfirmed: true } }
  - { name: con3, consume: { queue: ha.q, via: rabbit3, prefetch: 10, processing_time: 2ms, start: 1s } }
chaos:
  - { at: 8s, partition: [[rabbit1], [rabbit2, rabbit3]], for: 18s }
settle: 8s
