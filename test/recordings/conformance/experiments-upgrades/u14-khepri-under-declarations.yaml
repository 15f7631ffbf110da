name: u14-khepri-under-declarations
description: "Migration to Khepri on 4.2 while clients keep declaring, binding and deleting."
rabbitmq: "4.2"
nodes: [rabbit1, rabbit2, rabbit3]
metadata_store: mnesia
queues:
  - { name: qq, declare_on: rabbit1, arguments: { x-queue-type: quorum } }
  - { name: cq, declare_on: rabbit2 }
workloads:
  - { name: dec1, declare: { via: rabbit1, rate: 10/s, start: 1s, stop: 24s } }
  - { name: dec2, declare: { via: rabbit2, rate: 10/s, start: 1s, stop: 24s } }
  - { name: dec3, declare: { via: rabbit3, rate: 10/s, start: 1s, stop: 24s } }
  - { name: qpub, publish: { exchange: "", routing_key: qq, via: rabbit2, rate: 20/s, start: 1s, stop: 24s, confirms: true } }
  - { name: qcon, consume: { queue: qq, via: rabbit3, prefetch: 10, ack: manual, processing_time: 5ms, start: 1s } }
  - { name: cpub, publish: { exchange: "", routing_key: cq, via: rabbit1, rate: 20/s, start: 1s, stop: 24s, confirms: true } }
  - { name: ccon, consume: { queue: cq, via: rabbit3, prefetch: 10, ack: manual, processing_time: 5ms, start: 1s } }
chaos:
  - { at: 3s, rabbitmqctl: list_feature_flags name state, on: rabbit1 }
  - { at: 8s, rabbitmqctl: enable_feature_flag khepri_db, on: rabbit1 }
  - { at: 20s, rabbitmqctl: list_feature_flags name state, on: rabbit3 }
settle: 4s
