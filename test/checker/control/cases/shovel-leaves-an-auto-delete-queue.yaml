name: shovel-leaves-an-auto-delete-queue
rabbitmq: "3.12"
seed: 51
nodes: { mq1: { cluster: home }, mq2: { cluster: home }, mq3: { cluster: home }, far1: { cluster: far } }
cluster_partition_handling: autoheal
net_ticktime: 20s
exchanges:
  - { name: events, type: fanout }
queues:
  - { name: orders, type: classic, declare_on: mq1, auto_delete: true }
  - { name: arrivals, cluster: far }
bindings:
  - { source: events, destination: orders }
policies:
  - { name: orders, pattern: ^orders$, definition: { ha-mode: exactly, ha-params: 2, ha-sync-mode: manual } }
parameters:
  - { component: shovel, name: to-far, value: { src-uri: amqp://, src-queue: orders, dest-uri: amqp://far1?heartbeat=5, dest-queue: arrivals, ack-mode: no-ack } }
workloads:
  - { name: shop, publish: { exchange: events, via: [ mq3, mq2, mq1 ], heartbeat: 10s, rate: 1/s, stop: 108s, confirms: true, mandatory: true, republish_unconfirmed: true, frame_max: 16kB } }
  - { name: shipper, consume: { queue: arrivals, via: far1, prefetch: 20, client: spring-cloud-stream } }
chaos:
  - { at: 10s, power_off: [ far1 ], for: 12s, every: 20s, repeat: 2 }
  - { at: 38s, power_off: [ mq2 ], for: 30s }
  - { at: 80s, kill: [ mq3 ], for: 8s }
