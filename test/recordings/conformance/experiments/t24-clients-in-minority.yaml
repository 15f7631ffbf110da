name: t24-clients-in-minority
description: "pause_minority: all clients are on the partitioned node, fail over and resend."
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 5s
cluster_partition_handling: pause_minority
policies:
  - { name: ha-all, pattern: "^ha\\.", definition: { ha-mode: all, ha-sync-mode: automatic } }
queues:
  - { name: ha.q, durable: true, declare_on: rabbit2 }
workloads:
  - { name: pub, publish: { routing_key: ha.q, via: [rabbit1, rabbit3], rate: 40/s, start: 1s, stop: 36s, confirms: true, republish_unconfirmed: true } }
  - { name: con, consume: { queue: ha.q, via: [rabbit1, rabbit3], prefetch: 20, processing_time: 5ms, start: 1s } }
chaos:
  - { at: 8s, partition: [[rabbit1], [rabbit2, rabbit3]], for: 18s }
settle: 10s
