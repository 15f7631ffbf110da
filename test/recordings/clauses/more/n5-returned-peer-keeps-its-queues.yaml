name: n5-returned-peer-keeps-its-queues
rabbitmq: "3.13"
nodes: [ash, elm, oak]
net_ticktime: 4s
cluster_partition_handling: ignore
exchanges: [{ name: events, type: fanout }]
workloads:
  - { name: left, consume: { queue: left-cache, via: elm, declare: { exclusive: true }, bind: [{ exchange: events }] } }
  - { name: right, consume: { queue: right-cache, via: oak, declare: { exclusive: true }, bind: [{ exchange: events }] } }
  - { name: shop, publish: { exchange: events, via: ash, start: 30s, rate: 10/s, messages: 50, confirms: true } }
chaos:
  - { at: 4s, partition: [[ash], [elm, oak]], for: 9s }
settle: 26s
