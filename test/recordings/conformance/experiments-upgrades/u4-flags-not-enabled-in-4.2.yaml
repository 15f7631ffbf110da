name: u4-flags-not-enabled-in-4.2
description: "After an upgrade to 4.2 without enabling flags, one node is started as 4.3, then as 4.2 again."
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: qq, declare_on: rabbit3, arguments: { x-queue-type: quorum } }
  - { name: cq, declare_on: rabbit3 }
  - { name: live, declare_on: rabbit3, arguments: { x-queue-type: quorum } }
workloads:
  - { name: qstore, publish: { exchange: "", routing_key: qq, via: rabbit3, rate: 50/s, messages: 100, start: 1s, confirms: true } }
  - { name: cstore, publish: { exchange: "", routing_key: cq, via: rabbit3, rate: 50/s, messages: 100, start: 1s, confirms: true } }
  - { name: lpub, publish: { exchange: "", routing_key: live, via: [rabbit3, rabbit2], rate: 10/s, start: 1s, stop: 135s, confirms: true } }
  - { name: lcon, consume: { queue: live, via: [rabbit3, rabbit2], prefetch: 10, ack: manual, processing_time: 5ms, start: 1s } }
chaos:
  - { at: 5s, upgrade: [rabbit1, rabbit2, rabbit3], to: '4.2', pause: 4s }
  - { at: 70s, upgrade: [rabbit1], to: '4.3', pause: 1s, give_up: 25s }
  - { at: 105s, rabbitmqctl: list_feature_flags name state stability, on: rabbit2 }
  - { at: 110s, upgrade: [rabbit1], to: '4.2', pause: 1s, give_up: 20s }
settle: 5s
