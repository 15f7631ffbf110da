name: s7-autoheal-watched
description: A partition under autoheal with a publisher on each side, watched for 100 s.
rabbitmq: 3.13.7
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 4s
cluster_partition_handling: autoheal
policies: [{ name: ha, pattern: "^ha\\.", definition: { ha-mode: all, ha-sync-mode: automatic } }]
queues: [{ name: ha.orders, declare_on: rabbit1 }]
workloads:
  - { name: left, publish: { routing_key: ha.orders, via: rabbit1, rate: 2/s, confirms: true, stop: 18s } }
  - { name: right, publish: { routing_key: ha.orders, via: rabbit2, rate: 2/s, confirms: true, stop: 18s } }
chaos:
  - { at: 5s, partition: [[rabbit1], [rabbit2, rabbit3]] }
  - { at: 25s, heal: all }
settle: 100s
