name: missing-messages-7
rabbitmq: "3.13"
seed: 85
nodes: [ mq1, mq2, mq3 ]
cluster_partition_handling: pause_minority
net_ticktime: 5s
queues:
  - { name: orders, type: classic, declare_on: mq3 }
  - { name: picking, type: quorum, declare_on: mq2 }
policies:
  - { name: orders, pattern: ^orders$, definition: { ha-mode: all, ha-sync-mode: manual } }
workloads:
  - { name: shop, publish: { exchange: amq.fanout, via: mq1, heartbeat: 5s, rate: 4/s, start: 3s, stop: 41s, confirms: true, persistent: true, buffer: outbox } }
  - { name: checker, service: { queue: orders, via: [ mq3, mq2, mq1 ], heartbeat: 10s, ack: manual, prefetch: 20, processing_time: 50ms, publish: { routing_key: picking, persistent: true } } }
  - { name: shipper, consume: { queue: picking, via: [ mq2, mq3, mq1 ], heartbeat: 5s, ack: manual, prefetch: 20, processing_time: 50ms, finish_after_disconnect: true } }
chaos:
  - { at: 1s, amqp: { queue.bind: { queue: orders, exchange: amq.fanout } }, via: mq1 }
  - { at: 11604ms, partition: [ [ mq3 ], [ mq1, mq2 ] ], for: 4s }
