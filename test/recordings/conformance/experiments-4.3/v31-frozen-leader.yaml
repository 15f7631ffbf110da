name: v31-frozen-leader
description: "The node that leads a quorum queue and a stream, and hosts a classic queue, freezes for 25 s."
rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
metadata_leader: rabbit2
queues:
  - { name: qq, declare_on: rabbit1, arguments: { x-queue-type: quorum } }
  - { name: cq, declare_on: rabbit1 }
  - { name: st, declare_on: rabbit1, arguments: { x-queue-type: stream } }
workloads:
  - { name: qpub1, publish: { exchange: "", routing_key: qq, via: rabbit1, rate: 10/s, start: 1s, stop: 50s, confirms: true } }
  - { name: qpub2, publish: { exchange: "", routing_key: qq, via: rabbit2, rate: 10/s, start: 1s, stop: 50s, confirms: true } }
  - { name: cpub2, publish: { exchange: "", routing_key: cq, via: rabbit2, rate: 10/s, start: 1s, stop: 50s, confirms: true, mandatory: true } }
  - { name: spub2, publish: { exchange: "", routing_key: st, via: rabbit2, rate: 10/s, start: 1s, stop: 50s, confirms: true } }
  - { name: qcon1, consume: { queue: qq, via: rabbit1, prefetch: 5, ack: manual, processing_time: 20ms, start: 1s } }
  - { name: qcon3, consume: { queue: qq, via: rabbit3, prefetch: 5, ack: manual, processing_time: 20ms, start: 1s } }
  - { name: ccon3, consume: { queue: cq, via: rabbit3, prefetch: 5, ack: manual, processing_time: 20ms, start: 1s } }
  - { name: scon3, consume: { queue: st, via: rabbit3, prefetch: 50, ack: manual, start: 1s, arguments: { x-stream-offset: first } } }
chaos:
  - { at: 8s, freeze: rabbit1, for: 25s }
  - { at: 20s, amqp: { queue.declare: { queue: new, durable: true } }, via: rabbit3 }
  - { at: 21s, amqp: { queue.declare: { queue: cq, passive: true } }, via: rabbit3 }
settle: 12s
