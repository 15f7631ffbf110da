name: v04-quorum-leader-cut-off-on-3.10
description: "The node of a quorum queue's leader and a classic queue is partitioned for 20 s, with clients on both sides."
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: qq, declare_on: rabbit1, arguments: { x-queue-type: quorum } }
  - { name: cq, declare_on: rabbit1 }
workloads:
  - { name: qpub1, publish: { exchange: "", routing_key: qq, via: rabbit1, rate: 20/s, start: 1s, stop: 40s, confirms: true } }
  - { name: qpub2, publish: { exchange: "", routing_key: qq, via: rabbit2, rate: 20/s, start: 1s, stop: 40s, confirms: true } }
  - { name: qcon1, consume: { queue: qq, via: rabbit1, prefetch: 10, ack: manual, processing_time: 5ms, start: 1s } }
  - { name: qcon3, consume: { queue: qq, via: rabbit3, prefetch: 10, ack: manual, processing_time: 5ms, start: 1s } }
  - { name: cpub1, publish: { exchange: "", routing_key: cq, via: rabbit1, rate: 20/s, start: 1s, stop: 40s, confirms: true } }
  - { name: cpub2, publish: { exchange: "", routing_key: cq, via: rabbit2, rate: 20/s, start: 1s, stop: 40s, confirms: true } }
  - { name: ccon3, consume: { queue: cq, via: rabbit3, prefetch: 10, ack: manual, processing_time: 5ms, start: 1s } }
chaos:
  - { at: 8s, partition: [[rabbit1], [rabbit2, rabbit3]], for: 20s }
settle: 8s
