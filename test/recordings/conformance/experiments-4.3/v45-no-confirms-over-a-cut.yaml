name: v45-no-confirms-over-a-cut
description: "Publishers without confirms on both sides of a 16 s partition."
rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 5s
queues:
  - { name: qq, declare_on: rabbit1, arguments: { x-queue-type: quorum } }
  - { name: c1, declare_on: rabbit1 }
  - { name: c2, declare_on: rabbit2 }
workloads:
  - { name: q1, publish: { exchange: "", routing_key: qq, via: rabbit1, rate: 20/s, start: 1s, stop: 40s } }
  - { name: q2, publish: { exchange: "", routing_key: qq, via: rabbit2, rate: 20/s, start: 1s, stop: 40s } }
  - { name: over, publish: { exchange: "", routing_key: c1, via: rabbit2, rate: 20/s, start: 1s, stop: 40s } }
  - { name: back, publish: { exchange: "", routing_key: c2, via: rabbit1, rate: 20/s, start: 1s, stop: 40s, mandatory: true } }
  - { name: qcon, consume: { queue: qq, via: rabbit3, prefetch: 10, ack: manual, processing_time: 5ms, start: 1s } }
  - { name: ccon, consume: { queue: c1, via: rabbit3, prefetch: 10, ack: manual, processing_time: 5ms, start: 1s } }
chaos:
  - { at: 8s, partition: [[rabbit1], [rabbit2, rabbit3]], for: 16s }
settle: 12s
