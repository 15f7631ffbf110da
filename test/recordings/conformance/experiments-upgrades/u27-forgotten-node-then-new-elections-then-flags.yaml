name: u27-forgotten-node-then-new-elections-then-flags
description: "3.13 to 4.2, with the last old node forgotten and new leaders elected before flags are enabled."
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: q1, declare_on: rabbit1, arguments: { x-queue-type: quorum } }
  - { name: q2, declare_on: rabbit2, arguments: { x-queue-type: quorum } }
  - { name: q3, declare_on: rabbit3, arguments: { x-queue-type: quorum } }
  - { name: s3, declare_on: rabbit3, arguments: { x-queue-type: quorum } }
workloads:
  - { name: pub, publish: { exchange: "", routing_key: [q1, q2, q3], via: [rabbit2, rabbit1], rate: 45/s, start: 1s, stop: 60s, confirms: true } }
  - { name: con1, consume: { queue: q1, via: [rabbit2, rabbit1], prefetch: 10, ack: manual, processing_time: 5ms, start: 1s } }
  - { name: con3, consume: { queue: q3, via: [rabbit1, rabbit2], prefetch: 10, ack: manual, processing_time: 5ms, start: 1s } }
  - { name: spub, publish: { exchange: "", routing_key: s3, via: [rabbit1, rabbit2], rate: 10/s, start: 1s, stop: 60s, confirms: true } }
  - { name: late, consume: { queue: s3, via: [rabbit1, rabbit2], prefetch: 50, ack: manual, start: 55s } }
chaos:
  - { at: 3s, upgrade: [rabbit1, rabbit2], to: '4.2', pause: 3s }
  - { at: 18s, rabbitmqctl: stop, on: rabbit3 }
  - { at: 21s, rabbitmqctl: forget_cluster_node rabbit3, on: rabbit1 }
  - { at: 24s, rabbitmqctl: quorum_status q3, tool: rabbitmq-queues, on: rabbit1 }
  - { at: 27s, rabbitmqctl: stop_app, on: rabbit1 }
  - { at: 30s, rabbitmqctl: start_app, on: rabbit1 }
  - { at: 36s, rabbitmqctl: stop_app, on: rabbit2 }
  - { at: 39s, rabbitmqctl: start_app, on: rabbit2 }
  - { at: 46s, rabbitmqctl: quorum_status q3, tool: rabbitmq-queues, on: rabbit1 }
  - { at: 46s, rabbitmqctl: quorum_status s3, tool: rabbitmq-queues, on: rabbit2 }
  - { at: 49s, rabbitmqctl: enable_feature_flag all, on: rabbit1 }
  - { at: 58s, rabbitmqctl: list_queues name type state messages, on: rabbit1 }
settle: 5s
