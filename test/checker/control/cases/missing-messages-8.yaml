name: missing-messages-8
rabbitmq: "3.13"
seed: 28
nodes: [ mq1, mq2, mq3 ]
cluster_partition_handling: ignore
net_ticktime: 5s
queues:
  - { name: orders, type: classic, declare_on: mq1 }
  - { name: picking, type: quorum, declare_on: mq3 }
  - { name: shipping, type: classic, declare_on: mq2 }
bindings:
  - { source: amq.fanout, destination: orders }
policies:
  - { name: orders, pattern: ^orders$, definition: { ha-mode: all, ha-sync-mode: automatic } }
workloads:
  - { name: shop, publish: { exchange: amq.fanout, via: [ mq3, mq1, mq2 ], heartbeat: 5s, rate: 1/s, start: 3s, stop: 56s, confirms: true, persistent: true } }
  - { name: checker, service: { queue: orders, via: mq3, heartbeat: 10s, ack: manual, prefetch: 20, processing_time: 2s, concurrency: 20, publish: { routing_key: picking, persistent: true, confirms: true } } }
  - { name: picker, service: { queue: picking, via: mq2, heartbeat: 5s, ack: manual, prefetch: 20, processing_time: 2s, concurrency: 20, dedupe: true, publish: { routing_key: shipping, persistent: true, confirms: true } } }
  - { name: shipper, consume: { queue: shipping, via: [ mq1, mq2, mq3 ], heartbeat: 5s, ack: manual, prefetch: 20, processing_time: 2s, concurrency: 20 } }
chaos:
  - { at: 6s, rabbitmqctl: "set_operator_policy picking '^picking$' '{\"max-length\":10}'", on: mq1 }
  - { at: 10258ms, partition: [ [ mq3 ], [ mq2, mq1 ] ], for: 20s }
