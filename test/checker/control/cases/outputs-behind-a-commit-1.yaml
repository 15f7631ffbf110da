name: outputs-behind-a-commit-1
rabbitmq: "4.2"
seed: 62
nodes: [ mq1, mq2, mq3 ]
cluster_partition_handling: ignore
net_ticktime: 5s
queues:
  - { name: orders, type: classic, declare_on: mq2 }
  - { name: picking, type: classic, declare_on: mq3 }
bindings:
  - { source: amq.fanout, destination: orders }
workloads:
  - { name: shop, publish: { exchange: amq.fanout, via: mq2, heartbeat: 10s, rate: 2/s, start: 3s, stop: 43s, confirms: true, persistent: true, republish_unconfirmed: true } }
  - { name: checker, service: { queue: orders, via: [ mq2, mq3, mq1 ], heartbeat: 10s, ack: manual, prefetch: 20, processing_time: 50ms, publish: { routing_key: picking, persistent: true, transaction: true } } }
  - { name: shipper, consume: { queue: picking, via: [ mq3, mq2, mq1 ], heartbeat: 10s, ack: early, prefetch: 20, processing_time: 2s, concurrency: 20 } }
chaos:
  - { at: 3s, rabbitmqctl: "set_operator_policy orders '^orders$' '{\"max-length\":10}'", on: mq1 }
  - { at: 13006ms, partition: [ [ mq3 ], [ mq1, mq2 ] ], for: 4s }
