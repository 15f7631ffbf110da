name: missing-messages-5
rabbitmq: "3.13"
seed: 37
nodes: [ mq1, mq2, mq3 ]
cluster_partition_handling: autoheal
net_ticktime: 5s
queues:
  - { name: orders, type: classic, declare_on: mq2 }
  - { name: picking, type: quorum, declare_on: mq2 }
  - { name: shipping, type: quorum, declare_on: mq3 }
  - { name: audit, type: classic, declare_on: mq1 }
bindings:
  - { source: amq.fanout, destination: orders }
  - { source: amq.fanout, destination: audit }
policies:
  - { name: audit, pattern: ^audit$, definition: { ha-mode: all, ha-sync-mode: manual } }
workloads:
  - { name: shop, publish: { exchange: amq.fanout, via: [ mq2, mq3, mq1 ], heartbeat: 10s, rate: 2/s, start: 3s, stop: 48s, confirms: true, persistent: true } }
  - { name: checker, service: { queue: orders, via: mq2, heartbeat: 5s, ack: manual, prefetch: 20, processing_time: 2s, concurrency: 20, finish_after_disconnect: true, publish: { routing_key: picking, persistent: false } } }
  - { name: picker, service: { queue: picking, via: [ mq3, mq2, mq1 ], heartbeat: 10s, ack: auto, prefetch: 20, processing_time: 2s, concurrency: 20, publish: { routing_key: shipping, persistent: true, transaction: false } } }
  - { name: shipper, consume: { queue: shipping, via: [ mq3, mq2, mq1 ], heartbeat: 10s, ack: manual, prefetch: 20, processing_time: 50ms, fail: 10%, requeue: true } }
  - { name: auditor, consume: { queue: audit, via: [ mq3, mq2, mq1 ], heartbeat: 5s, ack: auto, prefetch: 20, processing_time: 2s, concurrency: 20 } }
chaos:
  - { at: 10802ms, cut: [ mq2, mq3 ], for: 12s }
