name: u1-rolling-upgrade-4.2-to-4.3
description: "A rolling upgrade from 4.2 to 4.3 with all feature flags enabled."
rabbitmq: "4.2"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: qq, declare_on: rabbit1, arguments: { x-queue-type: quorum } }
  - { name: cq, declare_on: rabbit1 }
workloads:
  - { name: qpub, publish: { exchange: "", routing_key: qq, via: [rabbit1, rabbit2, rabbit3], rate: 20/s, start: 1s, stop: 95s, confirms: true, republish_unconfirmed: true } }
  - { name: qcon, consume: { queue: qq, via: [rabbit3, rabbit2, rabbit1], prefetch: 10, ack: manual, processing_time: 5ms, start: 1s } }
  - { name: cpub, publish: { exchange: "", routing_key: cq, via: [rabbit1, rabbit2, rabbit3], rate: 20/s, start: 1s, stop: 95s, confirms: true, mandatory: true } }
  - { name: ccon, consume: { queue: cq, via: [rabbit3, rabbit2, rabbit1], prefetch: 10, ack: manual, processing_time: 5ms, start: 1s } }
chaos:
  - { at: 3s, rabbitmqctl: enable_feature_flag all, on: rabbit1 }
  - { at: 8s, rabbitmqctl: list_feature_flags name state stability, on: rabbit1 }
  - { at: 15s, upgrade: [rabbit1, rabbit2, rabbit3], to: '4.3', pause: 8s }
  - { at: 76s, rabbitmqctl: list_feature_flags name state stability, on: rabbit1 }
  - { at: 80s, rabbitmqctl: enable_feature_flag all, on: rabbit1 }
  - { at: 86s, rabbitmqctl: list_feature_flags name state stability, on: rabbit2 }
settle: 8s
