name: late-message-after-losses-1
rabbitmq: "3.12"
seed: 48
nodes: [ mq1, mq2, mq3 ]
cluster_partition_handling: ignore
net_ticktime: 10s
queues:
  - { name: orders, type: quorum, declare_on: mq1 }
  - { name: picking, type: classic, declare_on: mq3 }
  - { name: audit, type: quorum, declare_on: mq3 }
bindings:
  - { source: amq.fanout, destination: orders }
  - { source: amq.fanout, destination: audit }
workloads:
  - { name: shop, publish: { exchange: amq.fanout, via: mq1, heartbeat: 5s, rate: 4/s, start: 3s, stop: 68s, confirms: true, persistent: false } }
  - { name: checker, service: { queue: orders, via: mq1, heartbeat: 10s, ack: early, prefetch: 20, processing_time: 2s, concurrency: 20, publish: { routing_key: picking, persistent: true, transaction: false } } }
  - { name: shipper, consume: { queue: picking, via: [ mq1, mq2, mq3 ], heartbeat: 10s, ack: manual, prefetch: 20, processing_time: 50ms, dedupe: true } }
  - { name: auditor, consume: { queue: audit, via: [ mq1, mq3, mq2 ], heartbeat: 5s, ack: manual, prefetch: 20, processing_time: 2s, concurrency: 20 } }
chaos:
  - { at: 6s, rabbitmqctl: "set_operator_policy orders '^orders$' '{\"message-ttl\":8000}'", on: mq1 }
  - { at: 10366ms, partition: [ [ mq3 ], [ mq1, mq2 ] ], for: 12s, every: 20s, repeat: 2 }
  - { at: 19156ms, kill_client: checker }
