name: missing-messages-2
rabbitmq: "4.3"
seed: 82
nodes: [ mq1, mq2, mq3 ]
cluster_partition_handling: autoheal
net_ticktime: 10s
queues:
  - { name: orders, type: quorum, declare_on: mq1 }
  - { name: picking, type: classic, declare_on: mq3 }
bindings:
  - { source: amq.fanout, destination: orders }
workloads:
  - { name: shop, publish: { exchange: amq.fanout, via: [ mq3, mq2, mq1 ], heartbeat: 5s, rate: 4/s, start: 3s, stop: 114s, confirms: false, persistent: true } }
  - { name: checker, service: { queue: orders, via: [ mq1, mq2, mq3 ], heartbeat: 5s, ack: manual, prefetch: 20, processing_time: 2s, concurrency: 20, publish: { routing_key: picking, persistent: true, transaction: true } } }
  - { name: shipper, consume: { queue: picking, via: [ mq2, mq3, mq1 ], heartbeat: 10s, ack: auto, prefetch: 20, processing_time: 50ms } }
chaos:
  - { at: 12958ms, kill: mq1, for: 20s, every: 28s, repeat: 3 }
  - { at: 32364ms, kill_client: checker }
