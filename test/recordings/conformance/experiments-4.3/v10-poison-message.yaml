name: v10-poison-message
description: "A consumer requeues every message, on quorum queues with the default delivery limit and on a classic queue."
rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: plain, declare_on: rabbit1, arguments: { x-queue-type: quorum } }
  - { name: withdlx, declare_on: rabbit1, arguments: { x-queue-type: quorum, x-dead-letter-exchange: "", x-dead-letter-routing-key: dead } }
  - { name: dead, declare_on: rabbit1 }
  - { name: classic, declare_on: rabbit1 }
workloads:
  - { name: p, publish: { exchange: "", routing_key: plain, via: rabbit1, rate: 5/s, messages: 3, start: 1s, confirms: true } }
  - { name: d, publish: { exchange: "", routing_key: withdlx, via: rabbit1, rate: 5/s, messages: 3, start: 1s, confirms: true } }
  - { name: c, publish: { exchange: "", routing_key: classic, via: rabbit1, rate: 5/s, messages: 3, start: 1s, confirms: true } }
  - { name: rp, consume: { queue: plain, via: rabbit1, prefetch: 1, ack: manual, fail: 100%, requeue: true, processing_time: 50ms, start: 2s, stop: 12s } }
  - { name: rd, consume: { queue: withdlx, via: rabbit1, prefetch: 1, ack: manual, fail: 100%, requeue: true, processing_time: 50ms, start: 2s, stop: 12s } }
  - { name: rc, consume: { queue: classic, via: rabbit1, prefetch: 1, ack: manual, fail: 100%, requeue: true, processing_time: 50ms, start: 2s, stop: 12s } }
settle: 3s
