name: v32-one-way-cut
description: "A 25 s asymmetric partition from the node that hosts all queues."
rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: qq, declare_on: rabbit1, arguments: { x-queue-type: quorum } }
  - { name: cq, declare_on: rabbit1 }
workloads:
  - { name: qpub1, publish: { exchange: "", routing_key: qq, via: rabbit1, rate: 10/s, start: 1s, stop: 48s, confirms: true } }
  - { name: qpub2, publish: { exchange: "", routing_key: qq, via: rabbit2, rate: 10/s, start: 1s, stop: 48s, confirms: true } }
  - { name: qpub3, publish: { exchange: "", routing_key: qq, via: rabbit3, rate: 10/s, start: 1s, stop: 48s, confirms: true } }
  - { name: cpub2, publish: { exchange: "", routing_key: cq, via: rabbit2, rate: 10/s, start: 1s, stop: 48s, confirms: true, mandatory: true } }
  - { name: qcon2, consume: { queue: qq, via: rabbit2, prefetch: 10, ack: manual, processing_time: 5ms, start: 1s } }
  - { name: ccon2, consume: { queue: cq, via: rabbit2, prefetch: 10, ack: manual, processing_time: 5ms, start: 1s } }
chaos:
  - { at: 8s, cut_one_way: [rabbit1, rabbit2], for: 25s }
  - { at: 22s, amqp: { queue.declare: { queue: new2, durable: true } }, via: rabbit2 }
  - { at: 22s, amqp: { queue.declare: { queue: new3, durable: true } }, via: rabbit3 }
settle: 16s
