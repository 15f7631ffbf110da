name: full-delay-queue
rabbitmq: "3.12"
seed: 91
nodes: [ mq1, mq2, mq3 ]
cluster_partition_handling: autoheal
net_ticktime: 10s
exchanges:
  - { name: events, type: fanout }
queues:
  - { name: orders, type: classic, declare_on: mq3 }
  - { name: delayed, type: classic, declare_on: mq1, arguments: { x-message-ttl: 1000, x-dead-letter-exchange: "", x-dead-letter-routing-key: orders }, durable: true }
bindings:
  - { source: events, destination: delayed }
policies:
  - { name: orders, pattern: ^orders$, definition: { ha-mode: all, ha-sync-mode: automatic } }
  - { name: delayed, pattern: ^delayed$, definition: { ha-mode: all, ha-sync-mode: automatic, max-length: 10 } }
workloads:
  - { name: shop, publish: { exchange: events, via: [ mq2, mq3, mq1 ], heartbeat: 10s, rate: 2/s, stop: 49s, confirms: false } }
  - { name: shipper, consume: { queue: orders, via: [ mq2, mq1, mq3 ], ack: manual, prefetch: 20, processing_time: 50ms } }
chaos:
  - { at: 11s, partition: [ mq1 ], for: 12s }
