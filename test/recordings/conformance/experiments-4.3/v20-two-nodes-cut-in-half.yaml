name: v20-two-nodes-cut-in-half
description: "Two nodes are partitioned for 30 s, with clients and declarations on both."
rabbitmq: "4.3"
nodes: [rabbit1, rabbit2]
net_ticktime: 5s
queues:
  - { name: qq, declare_on: rabbit1, arguments: { x-queue-type: quorum } }
  - { name: cq, declare_on: rabbit1 }
workloads:
  - { name: qpub1, publish: { exchange: "", routing_key: qq, via: rabbit1, rate: 20/s, start: 1s, stop: 50s, confirms: true } }
  - { name: qpub2, publish: { exchange: "", routing_key: qq, via: rabbit2, rate: 20/s, start: 1s, stop: 50s, confirms: true } }
  - { name: cpub1, publish: { exchange: "", routing_key: cq, via: rabbit1, rate: 20/s, start: 1s, stop: 50s, confirms: true, mandatory: true } }
  - { name: cpub2, publish: { exchange: "", routing_key: cq, via: rabbit2, rate: 20/s, start: 1s, stop: 50s, confirms: true, mandatory: true } }
chaos:
  - { at: 8s, partition: [[rabbit1], [rabbit2]], for: 30s }
  - { at: 18s, amqp: { queue.declare: { queue: new1, durable: true } }, via: rabbit1 }
  - { at: 18s, amqp: { queue.declare: { queue: new2, durable: true } }, via: rabbit2 }
settle: 12s
