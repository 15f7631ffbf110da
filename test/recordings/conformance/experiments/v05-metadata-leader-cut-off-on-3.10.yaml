name: v05-metadata-leader-cut-off-on-3.10
description: "The metadata store's leader is partitioned for 80 s while both sides declare objects."
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: cq, declare_on: rabbit1 }
chaos:
  - { at: 2s, partition: [[rabbit1], [rabbit2, rabbit3]], for: 80s }
  - { at: 3s, amqp: { queue.declare: { queue: early2, durable: true } }, via: rabbit2 }
  - { at: 12s, amqp: { queue.declare: { queue: new1, durable: true } }, via: rabbit1 }
  - { at: 12s, amqp: { queue.declare: { queue: new2, durable: true } }, via: rabbit2 }
  - { at: 12s, amqp: { queue.declare: { queue: newq1, arguments: { x-queue-type: quorum }, durable: true } }, via: rabbit1 }
  - { at: 12s, amqp: { queue.declare: { queue: newq2, arguments: { x-queue-type: quorum }, durable: true } }, via: rabbit2 }
  - { at: 12s, amqp: { queue.declare: { queue: cq, durable: true } }, via: rabbit1 }
  - { at: 12s, amqp: { queue.declare: { queue: excl1, exclusive: true, durable: false } }, via: rabbit1 }
  - { at: 12s, amqp: { exchange.declare: { exchange: x1, type: fanout, durable: true } }, via: rabbit1 }
  - { at: 12s, amqp: { exchange.declare: { exchange: x2, type: fanout, durable: true } }, via: rabbit2 }
  - { at: 14s, amqp: { queue.bind: { queue: cq, exchange: amq.topic, routing_key: a } }, via: rabbit1 }
  - { at: 14s, amqp: { queue.bind: { queue: cq, exchange: amq.topic, routing_key: b } }, via: rabbit2 }
  - { at: 14s, rabbitmqctl: "set_policy p1 ^none1 '{\"max-length\":10}'", on: rabbit1 }
  - { at: 20s, rabbitmqctl: "set_policy p2 ^none2 '{\"max-length\":10}'", on: rabbit2 }
  - { at: 22s, rabbitmqctl: "add_user u1 secret1", on: rabbit1 }
  - { at: 28s, rabbitmqctl: "add_user u2 secret2", on: rabbit2 }
settle: 12s
