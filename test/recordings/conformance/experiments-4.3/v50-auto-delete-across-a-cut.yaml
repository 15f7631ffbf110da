name: v50-auto-delete-across-a-cut
description: "An auto-delete queue is partitioned from its only consumer for 14 s."
rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 5s
exchanges:
  - { name: news, type: fanout }
queues:
  - { name: passing, declare_on: rabbit1, auto_delete: true }
  - { name: staying, declare_on: rabbit1 }
bindings:
  - { source: news, destination: passing }
  - { source: news, destination: staying }
workloads:
  - { name: pub1, publish: { exchange: news, via: rabbit1, rate: 10/s, start: 2s, stop: 45s, confirms: true, mandatory: true } }
  - { name: pub2, publish: { exchange: "", routing_key: passing, via: rabbit2, rate: 10/s, start: 2s, stop: 45s, confirms: true, mandatory: true } }
  - { name: con, consume: { queue: passing, via: rabbit2, prefetch: 10, ack: manual, processing_time: 5ms, start: 1s, reconnect: 2s } }
  - { name: stay, consume: { queue: staying, via: rabbit2, prefetch: 10, ack: manual, processing_time: 5ms, start: 1s, reconnect: 2s } }
chaos:
  - { at: 8s, partition: [[rabbit1], [rabbit2, rabbit3]], for: 14s }
settle: 10s
