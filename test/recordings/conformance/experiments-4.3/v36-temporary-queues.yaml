name: v36-temporary-queues
description: "The node of exclusive and auto-delete queues is partitioned for 12 s, then their consumers disconnect."
rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 5s
exchanges:
  - { name: news, type: fanout }
workloads:
  - { name: excl, consume: { queue: mine, via: rabbit1, declare: { exclusive: true, durable: false }, prefetch: 10, ack: manual, start: 1s, reconnect: 3s } }
  - { name: auto, consume: { queue: passing, via: rabbit1, declare: { auto_delete: true, durable: true }, prefetch: 10, ack: manual, start: 1s, reconnect: 3s } }
  - { name: epub, publish: { exchange: "", routing_key: mine, via: rabbit2, rate: 10/s, start: 2s, stop: 45s, confirms: true, mandatory: true } }
  - { name: apub, publish: { exchange: "", routing_key: passing, via: rabbit2, rate: 10/s, start: 2s, stop: 45s, confirms: true, mandatory: true } }
chaos:
  - { at: 8s, partition: [[rabbit1], [rabbit2, rabbit3]], for: 14s }
  - { at: 35s, kill_client: [excl, auto] }
settle: 6s
