name: v09-classic-home-node-down
description: "The node of a durable and an exclusive classic queue is down for 45 s."
rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
metadata_leader: rabbit2
queues:
  - { name: cq, declare_on: rabbit1 }
workloads:
  - { name: fill, publish: { exchange: "", routing_key: cq, via: rabbit1, rate: 100/s, messages: 100, start: 200ms, confirms: true, reconnect: 100s } }
  - { name: cpub, publish: { exchange: "", routing_key: cq, via: rabbit2, rate: 10/s, start: 3s, stop: 78s, confirms: true, mandatory: true } }
  - { name: ccon, consume: { queue: cq, via: rabbit3, prefetch: 1, ack: manual, processing_time: 100ms, start: 3s } }
  - { name: epub, publish: { exchange: "", routing_key: ex, via: rabbit2, rate: 10/s, start: 3s, stop: 78s, confirms: true, mandatory: true } }
  - { name: econ, consume: { queue: ex, via: [rabbit1, rabbit3], declare: { exclusive: true, durable: false }, prefetch: 10, ack: manual, start: 1s } }
chaos:
  - { at: 8s, kill: rabbit1 }
  - { at: 12s, amqp: { queue.declare: { queue: cq, durable: true } }, via: rabbit2 }
  - { at: 12s, amqp: { queue.declare: { queue: cq, passive: true } }, via: rabbit2 }
  - { at: 12s, amqp: { basic.get: { queue: cq } }, via: rabbit2 }
  - { at: 53s, start: rabbit1 }
settle: 15s
