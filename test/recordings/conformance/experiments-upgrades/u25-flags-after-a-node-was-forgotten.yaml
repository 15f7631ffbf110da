name: u25-flags-after-a-node-was-forgotten
description: "3.13 to 4.2, with feature flags enabled after the last old node was forgotten."
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: q1, declare_on: rabbit1, arguments: { x-queue-type: quorum } }
  - { name: q2, declare_on: rabbit2, arguments: { x-queue-type: quorum } }
  - { name: q3, declare_on: rabbit3, arguments: { x-queue-type: quorum } }
  - { name: s3, declare_on: rabbit3, arguments: { x-queue-type: quorum } }
workloads:
  - { name: pub, publish: { exchange: "", routing_key: [q1, q2, q3], via: [rabbit2, rabbit1], rate: 45/s, start: 1s, stop: 50s, confirms: true } }
  - { name: con1, consume: { queue: q1, via: [rabbit2, rabbit1], prefetch: 10, ack: manual, processing_time: 5ms, start: 1s } }
  - { name: con3, consume: { queue: q3, via: [rabbit1, rabbit2], prefetch: 10, ack: manual, processing_time: 5ms, start: 1s } }
  - { name: spub, publish: { exchange: "", routing_key: s3, via: [rabbit1, rabbit2], rate: 10/s, start: 1s, stop: 50s, confirms: true } }
  - { name: late, consume: { queue: s3, via: [rabbit1, rabbit2], prefetch: 50, ack: manual, start: 42s } }
chaos:
  - { at: 3s, upgrade: [rabbit1, rabbit2], to: '4.2', pause: 3s }
  - { at: 20s, rabbitmqctl: stop, on: rabbit3 }
  - { at: 25s, rabbitmqctl: forget_cluster_node rabbit3, on: rabbit1 }
  - { at: 31s, rabbitmqctl: "eval \"[{Q, maps:with([machine_version,effective_machine_version,leader_id,current_term], element(2, ra:member_overview({Q, node()})))} || Q <- ['%2F_q1', '%2F_q3', '%2F_s3']].\"", on: rabbit1 }
  - { at: 34s, rabbitmqctl: enable_feature_flag all, on: rabbit1 }
  - { at: 46s, rabbitmqctl: list_queues name type state messages, on: rabbit1 }
  - { at: 48s, rabbitmqctl: "eval \"[{Q, catch maps:with([machine_version,effective_machine_version,leader_id,current_term], element(2, ra:member_overview({Q, node()})))} || Q <- ['%2F_q1', '%2F_q3', '%2F_s3']].\"", on: rabbit1 }
settle: 5s
