name: v06-two-of-three-down
description: "Two of three nodes are killed for 25 s, with clients and declarations on the survivor."
rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: qq, declare_on: rabbit1, arguments: { x-queue-type: quorum } }
  - { name: cq, declare_on: rabbit1 }
workloads:
  - { name: qpub, publish: { exchange: "", routing_key: qq, via: rabbit1, rate: 20/s, start: 1s, stop: 55s, confirms: true } }
  - { name: qcon, consume: { queue: qq, via: rabbit1, prefetch: 10, ack: manual, processing_time: 5ms, start: 1s } }
  - { name: cpub, publish: { exchange: "", routing_key: cq, via: rabbit1, rate: 20/s, start: 1s, stop: 55s, confirms: true } }
  - { name: ccon, consume: { queue: cq, via: rabbit1, prefetch: 10, ack: manual, processing_time: 5ms, start: 1s } }
  - { name: late, consume: { queue: cq, via: rabbit1, prefetch: 10, ack: manual, start: 15s } }
chaos:
  - { at: 8s, kill: [rabbit2, rabbit3] }
  - { at: 14s, amqp: { queue.declare: { queue: new1, durable: true } }, via: rabbit1 }
  - { at: 14s, amqp: { basic.get: { queue: qq } }, via: rabbit1 }
  - { at: 33s, start: [rabbit2, rabbit3] }
settle: 6s
