name: t24-listed-node-dies
description: "pause_if_all_down with autoheal: the listed node is killed and restarted while the others are partitioned."
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 5s
cluster_partition_handling: { pause_if_all_down: { nodes: [rabbit1], recover: autoheal } }
policies:
  - { name: ha-all, pattern: "^ha\\.", definition: { ha-mode: all, ha-sync-mode: automatic } }
queues:
  - { name: ha.q, durable: true, declare_on: rabbit2 }
workloads:
  - { name: pub2, publish: { routing_key: ha.q, via: rabbit2, rate: 20/s, start: 1s, stop: 50s, confirms: true } }
  - { name: pub3, publish: { routing_key: ha.q, via: rabbit3, rate: 20/s, start: 1s, stop: 50s, confirms: true } }
chaos:
  - { at: 6s, cut: [rabbit2, rabbit3], for: 26s }
  - { at: 18s, kill: rabbit1 }
  - { at: 24s, start: rabbit1 }
settle: 12s
