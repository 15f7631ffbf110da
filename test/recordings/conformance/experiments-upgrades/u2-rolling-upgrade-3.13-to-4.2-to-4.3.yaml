name: u2-rolling-upgrade-3.13-to-4.2-to-4.3
description: "Rolling upgrades from 3.13 to 4.2 to 4.3, including the migration to Khepri."
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: qq, declare_on: rabbit1, arguments: { x-queue-type: quorum } }
  - { name: cq, declare_on: rabbit1 }
workloads:
  - { name: qpub, publish: { exchange: "", routing_key: qq, via: [rabbit1, rabbit2, rabbit3], rate: 20/s, start: 1s, stop: 175s, confirms: true, republish_unconfirmed: true } }
  - { name: qcon, consume: { queue: qq, via: [rabbit3, rabbit2, rabbit1], prefetch: 10, ack: manual, processing_time: 5ms, start: 1s } }
  - { name: cpub, publish: { exchange: "", routing_key: cq, via: [rabbit1, rabbit2, rabbit3], rate: 20/s, start: 1s, stop: 175s, confirms: true, mandatory: true } }
  - { name: ccon, consume: { queue: cq, via: [rabbit3, rabbit2, rabbit1], prefetch: 10, ack: manual, processing_time: 5ms, start: 1s } }
chaos:
  - { at: 3s, rabbitmqctl: enable_feature_flag all, on: rabbit1 }
  - { at: 7s, rabbitmqctl: list_feature_flags name state stability, on: rabbit1 }
  - { at: 15s, upgrade: [rabbit1, rabbit2, rabbit3], to: '4.2', drain: true, pause: 6s }
  - { at: 72s, rabbitmqctl: list_feature_flags name state stability, on: rabbit1 }
  - { at: 76s, rabbitmqctl: enable_feature_flag all, on: rabbit1 }
  - { at: 84s, rabbitmqctl: list_feature_flags name state stability, on: rabbit1 }
  - { at: 90s, upgrade: [rabbit1, rabbit2, rabbit3], to: '4.3', drain: true, pause: 6s }
  - { at: 160s, rabbitmqctl: enable_feature_flag all, on: rabbit1 }
  - { at: 166s, rabbitmqctl: list_feature_flags name state stability, on: rabbit2 }
settle: 8s
