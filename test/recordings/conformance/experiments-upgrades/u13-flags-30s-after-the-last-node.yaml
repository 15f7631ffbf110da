name: u13-flags-30s-after-the-last-node
description: "3.13 to 4.2 under load, with feature flags enabled 30 s after the last node."
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: q1, declare_on: rabbit1, arguments: { x-queue-type: quorum } }
  - { name: q2, declare_on: rabbit2, arguments: { x-queue-type: quorum } }
  - { name: q3, declare_on: rabbit3, arguments: { x-queue-type: quorum } }
  - { name: s1, declare_on: rabbit1, arguments: { x-queue-type: quorum } }
  - { name: s2, declare_on: rabbit2, arguments: { x-queue-type: quorum } }
  - { name: s3, declare_on: rabbit3, arguments: { x-queue-type: quorum } }
workloads:
  - { name: pub, publish: { exchange: "", routing_key: [q1, q2, q3], via: [rabbit2, rabbit1, rabbit3], rate: 60/s, start: 1s, stop: 69s, confirms: true } }
  - { name: con1, consume: { queue: q1, via: [rabbit3, rabbit2, rabbit1], prefetch: 10, ack: manual, processing_time: 5ms, start: 1s } }
  - { name: con2, consume: { queue: q2, via: [rabbit1, rabbit3, rabbit2], prefetch: 10, ack: manual, processing_time: 5ms, start: 1s } }
  - { name: con3, consume: { queue: q3, via: [rabbit2, rabbit1, rabbit3], prefetch: 10, ack: manual, processing_time: 5ms, start: 1s } }
  - { name: spub, publish: { exchange: "", routing_key: [s1, s2, s3], via: [rabbit1, rabbit2, rabbit3], rate: 30/s, start: 1s, stop: 69s, confirms: true } }
  - { name: late1, consume: { queue: s1, via: [rabbit3, rabbit2, rabbit1], prefetch: 50, ack: manual, start: 62s } }
  - { name: late2, consume: { queue: s2, via: [rabbit1, rabbit3, rabbit2], prefetch: 50, ack: manual, start: 62s } }
chaos:
  - { at: 3s, upgrade: [rabbit1, rabbit2, rabbit3], to: '4.2', pause: 2s, then: enable_feature_flag all, in: 30s }
  - { at: 66s, rabbitmqctl: list_feature_flags name state, on: rabbit1 }
settle: 5s
