name: missing-messages-6
rabbitmq: "4.2"
seed: 76
nodes: [ mq1, mq2, mq3 ]
cluster_partition_handling: ignore
net_ticktime: 10s
queues:
  - { name: orders, type: classic, declare_on: mq1 }
  - { name: picking, type: quorum, declare_on: mq3 }
bindings:
  - { source: amq.fanout, destination: orders }
workloads:
  - { name: shop, publish: { exchange: amq.fanout, via: [ mq1, mq3, mq2 ], heartbeat: 5s, rate: 4/s, start: 3s, stop: 43s, confirms: true, persistent: true, buffer: outbox } }
  - { name: checker, service: { queue: orders, via: [ mq3, mq1, mq2 ], heartbeat: 10s, ack: early, prefetch: 20, processing_time: 2s, concurrency: 20, publish: { routing_key: picking, persistent: true, confirms: true } } }
  - { name: shipper, consume: { queue: picking, via: [ mq1, mq3, mq2 ], heartbeat: 10s, ack: early, prefetch: 20, processing_time: 50ms } }
chaos:
  - { at: 13972ms, cut_one_way: [ mq2, mq1 ], for: 4s }
  - { at: 15945ms, kill_client: checker }
