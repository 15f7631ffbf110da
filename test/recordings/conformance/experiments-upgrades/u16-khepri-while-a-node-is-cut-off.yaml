name: u16-khepri-while-a-node-is-cut-off
description: "Migration to Khepri on 4.2 during a 75 s partition, and again after it heals."
rabbitmq: "4.2"
nodes: [rabbit1, rabbit2, rabbit3]
metadata_store: mnesia
queues:
  - { name: qq, declare_on: rabbit1, arguments: { x-queue-type: quorum } }
  - { name: cq, declare_on: rabbit2 }
workloads:
  - { name: dec1, declare: { via: rabbit1, rate: 10/s, start: 1s, stop: 112s } }
  - { name: dec2, declare: { via: rabbit2, rate: 10/s, start: 1s, stop: 112s } }
  - { name: dec3, declare: { via: rabbit3, rate: 10/s, start: 1s, stop: 112s } }
  - { name: qpub, publish: { exchange: "", routing_key: qq, via: rabbit2, rate: 10/s, start: 1s, stop: 112s, confirms: true } }
  - { name: qcon, consume: { queue: qq, via: rabbit1, prefetch: 10, ack: manual, processing_time: 5ms, start: 1s } }
  - { name: cpub, publish: { exchange: "", routing_key: cq, via: rabbit1, rate: 10/s, start: 1s, stop: 112s, confirms: true } }
  - { name: ccon, consume: { queue: cq, via: rabbit1, prefetch: 10, ack: manual, processing_time: 5ms, start: 1s } }
chaos:
  - { at: 4s, partition: [[rabbit1, rabbit2], [rabbit3]], for: 76s }
  - { at: 6s, rabbitmqctl: enable_feature_flag khepri_db, on: rabbit1 }
  - { at: 92s, rabbitmqctl: list_feature_flags name state, on: rabbit1 }
  - { at: 94s, rabbitmqctl: enable_feature_flag khepri_db, on: rabbit1 }
  - { at: 112s, rabbitmqctl: list_feature_flags name state, on: rabbit3 }
settle: 4s
