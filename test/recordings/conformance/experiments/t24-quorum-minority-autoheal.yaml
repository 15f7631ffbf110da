name: t24-quorum-minority-autoheal
description: "autoheal: the leaders of a quorum queue and a mirrored queue are partitioned with their publishers."
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 5s
cluster_partition_handling: autoheal
policies:
  - { name: ha-all, pattern: "^ha\\.", definition: { ha-mode: all, ha-sync-mode: automatic } }
queues:
  - { name: ha.q, durable: true, declare_on: rabbit1 }
  - { name: qq, durable: true, declare_on: rabbit1, arguments: { x-queue-type: quorum } }
workloads:
  - { name: pub1, publish: { routing_key: [ha.q, qq], via: rabbit1, rate: 20/s, start: 1s, stop: 42s, confirms: true, republish_unconfirmed: true } }
  - { name: pub2, publish: { routing_key: [ha.q, qq], via: rabbit2, rate: 20/s, start: 1s, stop: 42s, confirms: true, republish_unconfirmed: true } }
chaos:
  - { at: 8s, partition: [[rabbit1], [rabbit2, rabbit3]], for: 16s }
settle: 12s
