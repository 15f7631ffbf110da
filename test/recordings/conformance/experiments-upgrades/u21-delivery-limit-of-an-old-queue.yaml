name: u21-delivery-limit-of-an-old-queue
description: "The delivery limit of quorum queues declared on 3.13, at each stage of an upgrade to 4.2."
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: d0, declare_on: rabbit1, arguments: { x-queue-type: quorum } }
  - { name: d1, declare_on: rabbit1, arguments: { x-queue-type: quorum } }
  - { name: d2, declare_on: rabbit1, arguments: { x-queue-type: quorum } }
  - { name: d3, declare_on: rabbit1, arguments: { x-queue-type: quorum } }
  - { name: d4, declare_on: rabbit1, arguments: { x-queue-type: quorum } }
  - { name: d5, declare_on: rabbit1, arguments: { x-queue-type: quorum } }
  - { name: d6, declare_on: rabbit1, arguments: { x-queue-type: quorum } }
workloads:
  - { name: p.d0, publish: { exchange: "", routing_key: d0, via: rabbit2, rate: 10/s, messages: 1, start: 2s, confirms: true } }   # 3.13 everywhere
  - { name: c.d0, consume: { queue: d0, via: rabbit2, prefetch: 1, fail: 100%, requeue: true, processing_time: 40ms, start: 2.3s, stop: 5.5s } }
  - { name: p.d1, publish: { exchange: "", routing_key: d1, via: rabbit2, rate: 10/s, messages: 1, start: 13s, confirms: true } }   # one node 4.2
  - { name: c.d1, consume: { queue: d1, via: rabbit2, prefetch: 1, fail: 100%, requeue: true, processing_time: 40ms, start: 13.3s, stop: 16.5s } }
  - { name: p.d2, publish: { exchange: "", routing_key: d2, via: rabbit1, rate: 10/s, messages: 1, start: 24s, confirms: true } }   # two nodes 4.2
  - { name: c.d2, consume: { queue: d2, via: rabbit1, prefetch: 1, fail: 100%, requeue: true, processing_time: 40ms, start: 24.3s, stop: 27.5s } }
  - { name: p.d3, publish: { exchange: "", routing_key: d3, via: rabbit2, rate: 10/s, messages: 1, start: 35s, confirms: true } }   # all three, no flag
  - { name: c.d3, consume: { queue: d3, via: rabbit2, prefetch: 1, fail: 100%, requeue: true, processing_time: 40ms, start: 35.3s, stop: 38.5s } }
  - { name: p.d4, publish: { exchange: "", routing_key: d4, via: rabbit2, rate: 10/s, messages: 1, start: 47s, confirms: true } }   # flags enabled
  - { name: c.d4, consume: { queue: d4, via: rabbit2, prefetch: 1, fail: 100%, requeue: true, processing_time: 40ms, start: 47.3s, stop: 50.5s } }
  - { name: p.d5, publish: { exchange: "", routing_key: d5, via: rabbit2, rate: 10/s, messages: 1, start: 54s, confirms: true } }   # after a policy that matches the queue
  - { name: c.d5, consume: { queue: d5, via: rabbit2, prefetch: 1, fail: 100%, requeue: true, processing_time: 40ms, start: 54.3s, stop: 57.5s } }
  - { name: p.d6, publish: { exchange: "", routing_key: d6, via: rabbit2, rate: 10/s, messages: 1, start: 68s, confirms: true } }   # after a restart of the leader node
  - { name: c.d6, consume: { queue: d6, via: rabbit2, prefetch: 1, fail: 100%, requeue: true, processing_time: 40ms, start: 68.3s, stop: 71.5s } }
  - { name: p.new, publish: { exchange: "", routing_key: new, via: rabbit2, rate: 10/s, messages: 1, start: 76s, confirms: true } }   # declared on 4.2
  - { name: c.new, consume: { queue: new, via: rabbit2, prefetch: 1, fail: 100%, requeue: true, processing_time: 40ms, start: 76.3s, stop: 79.5s } }
chaos:
  - { at: 6s, upgrade: [rabbit1], to: '4.2' }
  - { at: 17s, upgrade: [rabbit3], to: '4.2' }
  - { at: 28s, upgrade: [rabbit2], to: '4.2' }
  - { at: 39s, rabbitmqctl: enable_feature_flag all, on: rabbit1 }
  - { at: 51s, rabbitmqctl: "set_policy five ^d5 '{\"max-length\":100000}'", on: rabbit1 }
  - { at: 58s, upgrade: [rabbit1], to: '4.2' }
  - { at: 74s, amqp: { queue.declare: { queue: new, arguments: { x-queue-type: quorum }, durable: true } }, via: rabbit1 }
settle: 4s
