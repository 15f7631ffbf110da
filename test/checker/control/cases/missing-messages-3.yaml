name: missing-messages-3
rabbitmq: "3.13"
seed: 68
nodes: [ mq1, mq2, mq3 ]
cluster_partition_handling: pause_minority
net_ticktime: 5s
queues:
  - { name: orders, type: classic, declare_on: mq2 }
  - { name: delayed, type: classic, declare_on: mq1, arguments: { x-message-ttl: 4000, x-dead-letter-exchange: "", x-dead-letter-routing-key: orders } }
bindings:
  - { source: amq.fanout, destination: delayed }
workloads:
  - { name: shop, publish: { exchange: amq.fanout, via: [ mq3, mq1, mq2 ], heartbeat: 10s, rate: 4/s, start: 3s, stop: 41s, confirms: true, persistent: true } }
  - { name: shipper, consume: { queue: orders, via: mq3, heartbeat: 10s, ack: manual, prefetch: 20, processing_time: 2s, concurrency: 20 } }
chaos:
  - { at: 11670ms, kill: mq2, for: 4s }
