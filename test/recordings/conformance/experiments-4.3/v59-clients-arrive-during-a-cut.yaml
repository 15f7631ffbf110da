name: v59-clients-arrive-during-a-cut
description: "New clients connect on both sides of a 24 s partition, before and after the elections."
rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: qq, declare_on: rabbit1, arguments: { x-queue-type: quorum } }
  - { name: st, declare_on: rabbit1, arguments: { x-queue-type: stream } }
  - { name: cq, declare_on: rabbit1 }
workloads:
  - { name: q0, publish: { exchange: "", routing_key: qq, via: rabbit3, rate: 10/s, start: 1s, stop: 45s, confirms: true } }
  - { name: q1, publish: { exchange: "", routing_key: qq, via: rabbit1, rate: 10/s, start: 9s, stop: 45s, confirms: true } }
  - { name: q2, publish: { exchange: "", routing_key: qq, via: rabbit2, rate: 10/s, start: 9s, stop: 45s, confirms: true } }
  - { name: q3, publish: { exchange: "", routing_key: qq, via: rabbit3, rate: 10/s, start: 21s, stop: 45s, confirms: true } }
  - { name: s2, publish: { exchange: "", routing_key: st, via: rabbit2, rate: 10/s, start: 9s, stop: 45s, confirms: true } }
  - { name: c2, publish: { exchange: "", routing_key: cq, via: rabbit2, rate: 10/s, start: 9s, stop: 45s, confirms: true } }
  - { name: qcon2, consume: { queue: qq, via: rabbit2, prefetch: 10, ack: manual, processing_time: 5ms, start: 9500ms } }
  - { name: scon3, consume: { queue: st, via: rabbit3, prefetch: 50, ack: manual, start: 9500ms, arguments: { x-stream-offset: first } } }
  - { name: ccon3, consume: { queue: cq, via: rabbit3, prefetch: 10, ack: manual, processing_time: 5ms, start: 9500ms } }
chaos:
  - { at: 8s, partition: [[rabbit1], [rabbit2, rabbit3]], for: 24s }
settle: 15s
