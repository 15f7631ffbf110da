name: u3-straight-from-3.13-to-4.3
description: "One node of a 3.13 cluster is started as 4.3, then as 3.13 again."
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: qq, declare_on: rabbit3, arguments: { x-queue-type: quorum } }
  - { name: cq, declare_on: rabbit3 }
  - { name: live, declare_on: rabbit3, arguments: { x-queue-type: quorum } }
workloads:
  - { name: qstore, publish: { exchange: "", routing_key: qq, via: rabbit3, rate: 50/s, messages: 100, start: 1s, confirms: true } }
  - { name: cstore, publish: { exchange: "", routing_key: cq, via: rabbit3, rate: 50/s, messages: 100, start: 1s, confirms: true } }
  - { name: lpub, publish: { exchange: "", routing_key: live, via: [rabbit3, rabbit2], rate: 10/s, start: 1s, stop: 70s, confirms: true } }
  - { name: lcon, consume: { queue: live, via: [rabbit3, rabbit2], prefetch: 10, ack: manual, processing_time: 5ms, start: 1s } }
chaos:
  - { at: 3s, rabbitmqctl: enable_feature_flag all, on: rabbit1 }
  - { at: 10s, upgrade: [rabbit1], to: '4.3', pause: 1s, give_up: 20s }
  - { at: 45s, upgrade: [rabbit1], to: '3.13', pause: 1s, give_up: 20s }
settle: 5s
