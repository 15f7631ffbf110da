name: outputs-behind-a-commit-2
rabbitmq: "3.12"
seed: 60
nodes: [ mq1, mq2, mq3 ]
cluster_partition_handling: pause_minority
net_ticktime: 10s
queues:
  - { name: orders, type: classic, declare_on: mq1 }
  - { name: picking, type: classic, declare_on: mq3 }
bindings:
  - { source: amq.fanout, destination: orders }
policies:
  - { name: orders, pattern: ^orders$, definition: { ha-mode: all, ha-sync-mode: manual } }
  - { name: picking, pattern: ^picking$, definition: { ha-mode: all, ha-sync-mode: automatic } }
workloads:
  - { name: shop, publish: { exchange: amq.fanout, via: [ mq3, mq2, mq1 ], heartbeat: 5s, rate: 4/s, start: 3s, stop: 50s, confirms: false, persistent: true } }
  - { name: checker, service: { queue: orders, via: mq3, heartbeat: 5s, ack: manual, prefetch: 20, processing_time: 2s, concurrency: 20, publish: { routing_key: picking, persistent: true, transaction: true } } }
  - { name: shipper, consume: { queue: picking, via: [ mq2, mq3, mq1 ], heartbeat: 10s, ack: auto, prefetch: 20, processing_time: 50ms } }
chaos:
  - { at: 12068ms, partition: [ [ mq1 ], [ mq2, mq3 ] ], for: 12s }
