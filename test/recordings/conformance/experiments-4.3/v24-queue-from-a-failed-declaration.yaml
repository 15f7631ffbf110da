name: v24-queue-from-a-failed-declaration
description: "A declaration fails without a majority and leaves a queue without a process."
rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
workloads:
  - { name: pub, publish: { exchange: "", routing_key: ghost, via: rabbit2, rate: 5/s, start: 58s, stop: 70s, confirms: true, mandatory: true } }
chaos:
  - { at: 1s, kill: [rabbit2, rabbit3] }
  - { at: 2s, amqp: { queue.declare: { queue: ghost, durable: true } }, via: rabbit1 }
  - { at: 2s, amqp: { queue.declare: { queue: qghost, arguments: { x-queue-type: quorum }, durable: true } }, via: rabbit1 }
  - { at: 2s, amqp: { exchange.declare: { exchange: xghost, type: fanout, durable: true } }, via: rabbit1 }
  - { at: 34s, start: [rabbit2, rabbit3] }
  - { at: 60s, amqp: { queue.declare: { queue: ghost, passive: true } }, via: rabbit2 }
  - { at: 60s, amqp: { queue.declare: { queue: qghost, passive: true } }, via: rabbit2 }
  - { at: 76s, amqp: { queue.declare: { queue: ghost, durable: true } }, via: rabbit2 }
  - { at: 76s, amqp: { queue.declare: { queue: qghost, arguments: { x-queue-type: quorum }, durable: true } }, via: rabbit2 }
  - { at: 92s, amqp: { queue.delete: { queue: ghost } }, via: rabbit1 }
  - { at: 92s, amqp: { queue.delete: { queue: qghost } }, via: rabbit1 }
  - { at: 107s, amqp: { queue.declare: { queue: ghost, durable: true } }, via: rabbit1 }
settle: 16s
