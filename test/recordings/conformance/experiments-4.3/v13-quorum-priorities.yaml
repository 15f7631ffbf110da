name: v13-quorum-priorities
description: "Delivery order of prioritised messages in a quorum queue and a classic priority queue."
rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: qq, declare_on: rabbit1, arguments: { x-queue-type: quorum } }
  - { name: cq, declare_on: rabbit1, arguments: { x-max-priority: 9 } }
workloads:
  - { name: q, publish: { exchange: "", routing_key: qq, via: rabbit1, rate: 50/s, messages: 20, priority: [0, 1, 2, 3, 4, 5, 6, 7, 8, 9], start: 500ms, confirms: true } }
  - { name: c, publish: { exchange: "", routing_key: cq, via: rabbit1, rate: 50/s, messages: 20, priority: [0, 1, 2, 3, 4, 5, 6, 7, 8, 9], start: 500ms, confirms: true } }
  - { name: qcon, consume: { queue: qq, via: rabbit1, prefetch: 1, ack: manual, processing_time: 10ms, start: 4s } }
  - { name: ccon, consume: { queue: cq, via: rabbit1, prefetch: 1, ack: manual, processing_time: 10ms, start: 4s } }
settle: 8s
