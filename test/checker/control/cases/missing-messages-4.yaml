name: missing-messages-4
rabbitmq: "4.2"
seed: 24
nodes: [ mq1, mq2, mq3 ]
cluster_partition_handling: autoheal
net_ticktime: 5s
queues:
  - { name: orders, type: classic, declare_on: mq1 }
  - { name: orders-retry, type: classic, declare_on: mq3, arguments: { x-message-ttl: 4000, x-dead-letter-exchange: "", x-dead-letter-routing-key: orders } }
  - { name: orders-failed, type: classic, declare_on: mq3 }
  - { name: picking, type: classic, declare_on: mq2 }
  - { name: picking-retry, type: classic, declare_on: mq1, arguments: { x-message-ttl: 4000, x-dead-letter-exchange: "", x-dead-letter-routing-key: picking } }
  - { name: picking-failed, type: classic, declare_on: mq1 }
bindings:
  - { source: amq.fanout, destination: orders }
workloads:
  - { name: shop, publish: { exchange: amq.fanout, via: [ mq2, mq3, mq1 ], heartbeat: 5s, rate: 4/s, start: 3s, stop: 103s, confirms: true, persistent: false } }
  - { name: checker, service: { queue: orders, via: [ mq1, mq3, mq2 ], heartbeat: 5s, ack: manual, prefetch: 20, processing_time: 2s, concurrency: 20, fail: 10%, retry: { attempts: 2, mode: delay_queue, queue: orders-retry }, error_queue: orders-failed, publish: { routing_key: picking, persistent: true, transaction: true } } }
  - { name: shipper, consume: { queue: picking, via: [ mq1, mq2, mq3 ], heartbeat: 5s, ack: manual, prefetch: 20, processing_time: 2s, concurrency: 20, dedupe: true, fail: 10%, retry: { attempts: 2, mode: delay_queue, queue: picking-retry }, error_queue: picking-failed } }
chaos:
  - { at: 11372ms, kill: mq3, for: 12s, every: 27s, repeat: 3 }
  - { at: 15009ms, kill_client: shipper }
