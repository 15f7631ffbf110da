name: v62-link-that-flaps
description: "A link between two nodes flaps five times, with every queue type."
rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: qq, declare_on: rabbit1, arguments: { x-queue-type: quorum } }
  - { name: st, declare_on: rabbit1, arguments: { x-queue-type: stream } }
  - { name: cq, declare_on: rabbit1 }
workloads:
  - { name: q2, publish: { exchange: "", routing_key: qq, via: rabbit2, rate: 20/s, start: 1s, stop: 45s, confirms: true } }
  - { name: q3, publish: { exchange: "", routing_key: qq, via: rabbit3, rate: 20/s, start: 1s, stop: 45s, confirms: true } }
  - { name: s2, publish: { exchange: "", routing_key: st, via: rabbit2, rate: 10/s, start: 1s, stop: 45s, confirms: true } }
  - { name: c2, publish: { exchange: "", routing_key: cq, via: rabbit2, rate: 10/s, start: 1s, stop: 45s, confirms: true } }
  - { name: qcon2, consume: { queue: qq, via: rabbit2, prefetch: 10, ack: manual, processing_time: 5ms, start: 1s } }
  - { name: scon2, consume: { queue: st, via: rabbit2, prefetch: 50, ack: manual, start: 1s, arguments: { x-stream-offset: first } } }
  - { name: ccon2, consume: { queue: cq, via: rabbit2, prefetch: 10, ack: manual, processing_time: 5ms, start: 1s } }
chaos:
  - { at: 8s, cut: [rabbit1, rabbit2], for: 2s }
  - { at: 13s, cut: [rabbit1, rabbit2], for: 2s }
  - { at: 18s, cut: [rabbit1, rabbit2], for: 2s }
  - { at: 23s, cut: [rabbit1, rabbit2], for: 2s }
  - { at: 28s, cut: [rabbit1, rabbit2], for: 2s }
settle: 15s
