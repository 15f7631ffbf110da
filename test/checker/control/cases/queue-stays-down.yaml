name: queue-stays-down
rabbitmq: "3.13"
seed: 63
nodes: [ mq1, mq2, mq3 ]
cluster_partition_handling: pause_minority
net_ticktime: 10s
queues:
  - { name: orders, type: quorum, declare_on: mq3 }
  - { name: picking, type: quorum, declare_on: mq3 }
  - { name: shipping, type: classic, declare_on: mq1 }
  - { name: delayed, type: quorum, declare_on: mq2, arguments: { x-message-ttl: 1000, x-dead-letter-exchange: "", x-dead-letter-routing-key: orders } }
bindings:
  - { source: amq.fanout, destination: delayed }
policies:
  - { name: shipping, pattern: ^shipping$, definition: { ha-mode: all, ha-sync-mode: manual } }
workloads:
  - { name: shop, publish: { exchange: amq.fanout, via: [ mq3, mq2, mq1 ], heartbeat: 10s, rate: 1/s, start: 3s, stop: 58s, confirms: false, persistent: true } }
  - { name: checker, service: { queue: orders, via: mq3, heartbeat: 10s, ack: manual, prefetch: 20, processing_time: 50ms, publish: { routing_key: picking, persistent: false, transaction: true } } }
  - { name: picker, service: { queue: picking, via: [ mq2, mq3, mq1 ], heartbeat: 10s, ack: early, prefetch: 20, processing_time: 2s, concurrency: 20, publish: { routing_key: shipping, persistent: true, confirms: true } } }
  - { name: shipper, consume: { queue: shipping, via: [ mq1, mq2, mq3 ], heartbeat: 10s, ack: auto, prefetch: 20, processing_time: 50ms } }
chaos:
  - { at: 12610ms, cut_one_way: [ mq3, mq1 ], for: 20s }
