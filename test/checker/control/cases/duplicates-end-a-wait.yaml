name: duplicates-end-a-wait
rabbitmq: "4.1"
seed: 92
nodes: [ mq1, mq2, mq3 ]
cluster_partition_handling: autoheal
net_ticktime: 10s
queues:
  - { name: orders, type: quorum, declare_on: mq1 }
  - { name: picking, type: classic, declare_on: mq3 }
  - { name: shipping, type: quorum, declare_on: mq3 }
bindings:
  - { source: amq.fanout, destination: orders }
workloads:
  - { name: shop, publish: { exchange: amq.fanout, via: [ mq2, mq1, mq3 ], heartbeat: 5s, rate: 4/s, start: 3s, stop: 76s, confirms: false, persistent: true } }
  - { name: checker, service: { queue: orders, via: [ mq1, mq2, mq3 ], heartbeat: 5s, ack: manual, prefetch: 20, processing_time: 50ms, publish: { routing_key: picking, persistent: true, transaction: true } } }
  - { name: picker, service: { queue: picking, via: [ mq3, mq2, mq1 ], heartbeat: 10s, ack: manual, prefetch: 20, processing_time: 50ms, publish: { routing_key: shipping, persistent: true, transaction: true } } }
  - { name: shipper, consume: { queue: shipping, via: [ mq1, mq2, mq3 ], heartbeat: 10s, ack: early, prefetch: 20, processing_time: 50ms } }
chaos:
  - { at: 11861ms, cut: [ mq3, mq1 ], for: 12s, every: 27s, repeat: 2 }
