name: replaced-output
rabbitmq: "4.1"
seed: 73
nodes: [ mq1, mq2, mq3 ]
cluster_partition_handling: ignore
net_ticktime: 10s
queues:
  - { name: orders, type: quorum, declare_on: mq1 }
  - { name: picking, type: classic, declare_on: mq1 }
bindings:
  - { source: amq.fanout, destination: orders }
workloads:
  - { name: shop, publish: { exchange: amq.fanout, via: [ mq1, mq3, mq2 ], heartbeat: 10s, rate: 1/s, start: 3s, stop: 50s, confirms: false, persistent: true } }
  - { name: checker, service: { queue: orders, via: [ mq1, mq3, mq2 ], heartbeat: 5s, ack: manual, prefetch: 20, processing_time: 2s, concurrency: 20, publish: { routing_key: picking, persistent: true } } }
  - { name: shipper, consume: { queue: picking, via: [ mq1, mq3, mq2 ], heartbeat: 10s, ack: manual, prefetch: 20, processing_time: 50ms } }
chaos:
  - { at: 12374ms, power_off: mq1, for: 12s }
  - { at: 14435ms, kill_client: checker }
