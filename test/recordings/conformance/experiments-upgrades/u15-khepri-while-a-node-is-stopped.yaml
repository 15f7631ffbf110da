name: u15-khepri-while-a-node-is-stopped
description: "Migration to Khepri on 4.2 while a node is stopped, and again after it returns."
rabbitmq: "4.2"
nodes: [rabbit1, rabbit2, rabbit3]
metadata_store: mnesia
queues:
  - { name: qq, declare_on: rabbit1, arguments: { x-queue-type: quorum } }
  - { name: cq, declare_on: rabbit2 }
workloads:
  - { name: dec1, declare: { via: rabbit1, rate: 10/s, start: 1s, stop: 26s } }
  - { name: dec2, declare: { via: rabbit2, rate: 10/s, start: 1s, stop: 26s } }
  - { name: qpub, publish: { exchange: "", routing_key: qq, via: rabbit2, rate: 20/s, start: 1s, stop: 26s, confirms: true } }
  - { name: qcon, consume: { queue: qq, via: rabbit1, prefetch: 10, ack: manual, processing_time: 5ms, start: 1s } }
chaos:
  - { at: 3s, rabbitmqctl: stop, on: rabbit3 }
  - { at: 8s, rabbitmqctl: enable_feature_flag khepri_db, on: rabbit1 }
  - { at: 11s, rabbitmqctl: enable_feature_flag all, on: rabbit1 }
  - { at: 13s, start: rabbit3 }
  - { at: 20s, rabbitmqctl: enable_feature_flag khepri_db, on: rabbit1 }
  - { at: 26s, rabbitmqctl: list_feature_flags name state, on: rabbit3 }
settle: 4s
