name: missing-messages-1
rabbitmq: "3.13"
seed: 47
nodes: { mq1: { cluster: home }, mq2: { cluster: home }, mq3: { cluster: home }, far1: { cluster: far } }
cluster_partition_handling: autoheal
net_ticktime: 10s
queues:
  - { name: orders, type: classic, declare_on: mq3 }
  - { name: picking, type: classic, declare_on: mq2 }
  - { name: arrivals, cluster: far }
bindings:
  - { source: amq.fanout, destination: orders }
parameters:
  - { component: shovel, name: to-far, value: { src-uri: amqp://, src-queue: picking, dest-uri: amqp://far1?heartbeat=5, dest-queue: arrivals, ack-mode: on-confirm } }
workloads:
  - { name: shop, publish: { exchange: amq.fanout, via: [ mq2, mq3, mq1 ], heartbeat: 10s, rate: 1/s, start: 3s, stop: 56s, confirms: true, persistent: true, republish_unconfirmed: true } }
  - { name: checker, service: { queue: orders, via: [ mq1, mq2, mq3 ], heartbeat: 5s, ack: manual, prefetch: 20, processing_time: 50ms, dedupe: true, publish: { routing_key: picking, persistent: true } } }
  - { name: shipper, consume: { queue: arrivals, via: [ far1 ], heartbeat: 10s, ack: manual, prefetch: 20, processing_time: 2s, concurrency: 20 } }
chaos:
  - { at: 1s, rabbitmqctl: "set_policy orders '^orders$' '{\"ha-mode\":\"all\",\"ha-sync-mode\":\"automatic\"}'", on: mq1 }
  - { at: 5s, rabbitmqctl: "set_operator_policy picking '^picking$' '{\"max-length\":10}'", on: mq1 }
  - { at: 10489ms, cut_one_way: [ mq2, mq1 ], for: 20s }
