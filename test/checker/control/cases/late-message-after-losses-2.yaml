name: late-message-after-losses-2
rabbitmq: "4.1"
seed: 7
nodes: [ mq1, mq2, mq3 ]
cluster_partition_handling: pause_minority
net_ticktime: 5s
queues:
  - { name: orders, type: classic, declare_on: mq1 }
  - { name: picking, type: quorum, declare_on: mq2 }
  - { name: shipping, type: classic, declare_on: mq3 }
bindings:
  - { source: amq.fanout, destination: orders }
workloads:
  - { name: shop, publish: { exchange: amq.fanout, via: [ mq1, mq3, mq2 ], heartbeat: 10s, rate: 4/s, start: 3s, stop: 43s, confirms: true, persistent: true } }
  - { name: checker, service: { queue: orders, via: mq1, heartbeat: 10s, ack: auto, prefetch: 20, processing_time: 2s, concurrency: 20, publish: { routing_key: picking, persistent: true, confirms: true } } }
  - { name: picker, service: { queue: picking, via: [ mq1, mq2, mq3 ], heartbeat: 5s, ack: manual, prefetch: 20, processing_time: 2s, concurrency: 20, publish: { routing_key: shipping, persistent: false, transaction: true } } }
  - { name: shipper, consume: { queue: shipping, via: [ mq2, mq1, mq3 ], heartbeat: 5s, ack: manual, prefetch: 20, processing_time: 2s, concurrency: 20, dedupe: true, finish_after_disconnect: true } }
chaos:
  - { at: 13750ms, cut: [ mq2, mq1 ], for: 4s }
  - { at: 15269ms, kill_client: checker }
