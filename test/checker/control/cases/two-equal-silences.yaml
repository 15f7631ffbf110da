name: two-equal-silences
rabbitmq: "4.2"
seed: 87
nodes: [ mq1, mq2, mq3 ]
cluster_partition_handling: autoheal
net_ticktime: 5s
queues:
  - { name: orders, type: classic, declare_on: mq3 }
  - { name: orders-retry, type: classic, declare_on: mq2, arguments: { x-message-ttl: 1000, x-dead-letter-exchange: "", x-dead-letter-routing-key: orders } }
  - { name: orders-failed, type: quorum, declare_on: mq2 }
  - { name: picking, type: classic, declare_on: mq1 }
  - { name: shipping, type: classic, declare_on: mq2 }
  - { name: delayed, type: classic, declare_on: mq1, arguments: { x-message-ttl: 4000, x-dead-letter-exchange: "", x-dead-letter-routing-key: orders } }
bindings:
  - { source: amq.fanout, destination: delayed }
workloads:
  - { name: shop, publish: { exchange: amq.fanout, via: [ mq2, mq3, mq1 ], heartbeat: 5s, rate: 2/s, start: 3s, stop: 43s, confirms: true, persistent: false } }
  - { name: checker, service: { queue: orders, via: [ mq3, mq2, mq1 ], heartbeat: 5s, ack: manual, prefetch: 20, processing_time: 2s, concurrency: 20, fail: 10%, retry: { attempts: 2, mode: delay_queue, queue: orders-retry }, error_queue: orders-failed, publish: { routing_key: picking, persistent: true, transaction: true } } }
  - { name: picker, service: { queue: picking, via: [ mq2, mq3, mq1 ], heartbeat: 5s, ack: manual, prefetch: 20, processing_time: 50ms, publish: { routing_key: shipping, persistent: false } } }
  - { name: shipper, consume: { queue: shipping, via: [ mq1, mq2, mq3 ], heartbeat: 5s, ack: manual, prefetch: 20, processing_time: 2s, concurrency: 20 } }
chaos:
  - { at: 1s, rabbitmqctl: "set_operator_policy shipping '^shipping$' '{\"message-ttl\":8000}'", on: mq1 }
  - { at: 13329ms, kill: mq1, for: 4s }
