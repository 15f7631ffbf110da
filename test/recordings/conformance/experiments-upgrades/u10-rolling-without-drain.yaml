name: u10-rolling-without-drain
description: "A rolling upgrade from 3.13 to 4.2 without draining nodes."
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: qq.first, declare_on: rabbit1, arguments: { x-queue-type: quorum } }
  - { name: qq.last, declare_on: rabbit3, arguments: { x-queue-type: quorum } }
  - { name: cq.first, declare_on: rabbit1 }
  - { name: cq.last, declare_on: rabbit3 }
workloads:
  - { name: qfpub, publish: { exchange: "", routing_key: qq.first, via: [rabbit2, rabbit3, rabbit1], rate: 20/s, start: 1s, stop: 44s, confirms: true } }
  - { name: qfcon, consume: { queue: qq.first, via: [rabbit3, rabbit1, rabbit2], prefetch: 10, ack: manual, processing_time: 5ms, start: 1s } }
  - { name: qlpub, publish: { exchange: "", routing_key: qq.last, via: [rabbit2, rabbit3, rabbit1], rate: 20/s, start: 1s, stop: 44s, confirms: true } }
  - { name: qlcon, consume: { queue: qq.last, via: [rabbit1, rabbit2, rabbit3], prefetch: 10, ack: manual, processing_time: 5ms, start: 1s } }
  - { name: cfpub, publish: { exchange: "", routing_key: cq.first, via: [rabbit2, rabbit3, rabbit1], rate: 20/s, start: 1s, stop: 44s, confirms: true, mandatory: true } }
  - { name: cfcon, consume: { queue: cq.first, via: [rabbit3, rabbit1, rabbit2], prefetch: 10, ack: manual, processing_time: 5ms, start: 1s } }
  - { name: clpub, publish: { exchange: "", routing_key: cq.last, via: [rabbit2, rabbit3, rabbit1], rate: 20/s, start: 1s, stop: 44s, confirms: true, mandatory: true } }
  - { name: clcon, consume: { queue: cq.last, via: [rabbit1, rabbit2, rabbit3], prefetch: 10, ack: manual, processing_time: 5ms, start: 1s } }
chaos:
  - { at: 2s, rabbitmqctl: enable_feature_flag all, on: rabbit1 }
  - { at: 7s, upgrade: [rabbit1, rabbit2, rabbit3], to: '4.2', pause: 5s, then: list_feature_flags name state, in: 4s }
settle: 4s
