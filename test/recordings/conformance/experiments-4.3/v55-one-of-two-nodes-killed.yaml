name: v55-one-of-two-nodes-killed
description: "One of two nodes is killed for 20 s while clients declare, read and bind on the other."
rabbitmq: "4.3"
nodes: [rabbit1, rabbit2]
exchanges:
  - { name: news, type: fanout }
queues:
  - { name: qq, declare_on: rabbit1, arguments: { x-queue-type: quorum } }
  - { name: here, declare_on: rabbit2 }
  - { name: there, declare_on: rabbit1 }
bindings:
  - { source: news, destination: here }
workloads:
  - { name: q, publish: { exchange: "", routing_key: qq, via: [rabbit1, rabbit2], rate: 10/s, start: 1s, stop: 45s, confirms: true, republish_unconfirmed: true } }
  - { name: h, publish: { exchange: news, via: [rabbit1, rabbit2], rate: 10/s, start: 1s, stop: 45s, confirms: true, republish_unconfirmed: true } }
  - { name: t, publish: { exchange: "", routing_key: there, via: rabbit2, rate: 10/s, start: 1s, stop: 45s, confirms: true, mandatory: true } }
  - { name: qcon, consume: { queue: qq, via: [rabbit1, rabbit2], prefetch: 10, ack: manual, processing_time: 5ms, start: 1s } }
  - { name: hcon, consume: { queue: here, via: rabbit2, prefetch: 10, ack: manual, processing_time: 5ms, start: 1s } }
  - { name: tcon, consume: { queue: there, via: rabbit2, prefetch: 10, ack: manual, processing_time: 5ms, start: 1s } }
chaos:
  - { at: 8s, kill: rabbit1 }
  - { at: 12s, amqp: { queue.declare: { queue: here, durable: true } }, via: rabbit2 }
  - { at: 13s, amqp: { queue.bind: { queue: here, exchange: news, routing_key: "" } }, via: rabbit2 }
  - { at: 14s, amqp: { basic.get: { queue: qq } }, via: rabbit2 }
  - { at: 28s, start: rabbit1 }
settle: 15s
