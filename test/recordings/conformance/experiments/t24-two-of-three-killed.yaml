name: t24-two-of-three-killed
description: "pause_minority: two of three nodes are killed at once and restarted in turn."
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 5s
cluster_partition_handling: pause_minority
policies:
  - { name: ha-all, pattern: "^ha\\.", definition: { ha-mode: all, ha-sync-mode: automatic } }
queues:
  - { name: ha.q, durable: true, declare_on: rabbit1 }
  - { name: qq, durable: true, declare_on: rabbit1, arguments: { x-queue-type: quorum } }
workloads:
  - { name: pub, publish: { routing_key: [ha.q, qq], via: [rabbit3, rabbit1, rabbit2], rate: 40/s, start: 1s, stop: 46s, confirms: true, republish_unconfirmed: true } }
chaos:
  - { at: 8s, kill: [rabbit1, rabbit2] }
  - { at: 18s, start: rabbit2 }
  - { at: 36s, start: rabbit1 }
settle: 12s
