name: v17-blip
description: "A 3 s partition with the default net_ticktime."
rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: qq, declare_on: rabbit1, arguments: { x-queue-type: quorum } }
  - { name: cq, declare_on: rabbit1 }
workloads:
  - { name: qpub1, publish: { exchange: "", routing_key: qq, via: rabbit1, rate: 20/s, start: 1s, stop: 20s, confirms: true } }
  - { name: qpub2, publish: { exchange: "", routing_key: qq, via: rabbit2, rate: 20/s, start: 1s, stop: 20s, confirms: true } }
  - { name: qcon3, consume: { queue: qq, via: rabbit3, prefetch: 10, ack: manual, processing_time: 5ms, start: 1s } }
  - { name: cpub2, publish: { exchange: "", routing_key: cq, via: rabbit2, rate: 20/s, start: 1s, stop: 20s, confirms: true } }
  - { name: ccon3, consume: { queue: cq, via: rabbit3, prefetch: 10, ack: manual, processing_time: 5ms, start: 1s } }
chaos:
  - { at: 8s, partition: [[rabbit1], [rabbit2, rabbit3]], for: 3s }
settle: 4s
