name: pause-in-lost-traffic
rabbitmq: "4.3"
seed: 64
nodes: { mq1: { cluster: home }, mq2: { cluster: home }, mq3: { cluster: home }, far1: { cluster: far } }
cluster_partition_handling: autoheal
net_ticktime: 5s
queues:
  - { name: orders, type: quorum, declare_on: mq2 }
  - { name: orders-retry, type: classic, declare_on: mq1, arguments: { x-message-ttl: 4000, x-dead-letter-exchange: "", x-dead-letter-routing-key: orders } }
  - { name: orders-failed, type: classic, declare_on: mq1 }
  - { name: picking, type: classic, declare_on: mq1 }
  - { name: shipping, type: classic, declare_on: mq3 }
  - { name: arrivals, cluster: far }
bindings:
  - { source: amq.fanout, destination: orders }
parameters:
  - { component: shovel, name: to-far, value: { src-uri: amqp://, src-queue: shipping, dest-uri: amqp://far1?heartbeat=5, dest-queue: arrivals, ack-mode: on-confirm } }
workloads:
  - { name: shop, publish: { exchange: amq.fanout, via: [ mq2, mq3, mq1 ], heartbeat: 5s, rate: 1/s, start: 3s, stop: 86s, confirms: true, persistent: true } }
  - { name: checker, service: { queue: orders, via: [ mq3, mq1, mq2 ], heartbeat: 5s, ack: manual, prefetch: 20, processing_time: 2s, concurrency: 20, fail: 10%, retry: { attempts: 2, mode: delay_queue, queue: orders-retry }, error_queue: orders-failed, publish: { routing_key: picking, persistent: true, transaction: true } } }
  - { name: picker, service: { queue: picking, via: [ mq2, mq1, mq3 ], heartbeat: 5s, ack: manual, prefetch: 20, processing_time: 50ms, publish: { routing_key: shipping, persistent: true, confirms: true } } }
  - { name: shipper, consume: { queue: arrivals, via: [ far1 ], heartbeat: 10s, ack: manual, prefetch: 20, processing_time: 2s, concurrency: 20 } }
chaos:
  - { at: 3s, rabbitmqctl: "set_operator_policy shipping '^shipping$' '{\"message-ttl\":8000}'", on: mq1 }
  - { at: 12304ms, kill: [ far1 ], for: 20s, every: 28s, repeat: 2 }
