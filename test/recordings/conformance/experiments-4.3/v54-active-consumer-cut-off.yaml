name: v54-active-consumer-cut-off
description: "The node of a single active consumer is partitioned for 20 s, and another consumer takes over."
rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 5s
queues:
  - { name: qs, declare_on: rabbit1, arguments: { x-queue-type: quorum, x-single-active-consumer: true } }
  - { name: cs, declare_on: rabbit1, arguments: { x-single-active-consumer: true } }
workloads:
  - { name: qpub, publish: { exchange: "", routing_key: qs, via: rabbit1, rate: 10/s, start: 3s, stop: 50s, confirms: true } }
  - { name: cpub, publish: { exchange: "", routing_key: cs, via: rabbit1, rate: 10/s, start: 3s, stop: 50s, confirms: true } }
  - { name: q3, consume: { queue: qs, via: rabbit3, prefetch: 5, ack: manual, processing_time: 120ms, start: 1s, reconnect: 3s } }
  - { name: q2, consume: { queue: qs, via: rabbit2, prefetch: 5, ack: manual, processing_time: 20ms, start: 1500ms, reconnect: 3s } }
  - { name: c3, consume: { queue: cs, via: rabbit3, prefetch: 5, ack: manual, processing_time: 120ms, start: 1s, reconnect: 3s } }
  - { name: c2, consume: { queue: cs, via: rabbit2, prefetch: 5, ack: manual, processing_time: 20ms, start: 1500ms, reconnect: 3s } }
chaos:
  - { at: 10s, partition: [[rabbit1, rabbit2], [rabbit3]], for: 20s }
settle: 12s
