name: w02-returns-and-priorities
description: "Quorum queues on 4.0: the delivery limit of 20, two priorities, and requeueing after a node failure."
rabbitmq: "4.0"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: nacked, type: quorum, declare_on: rabbit1 }
  - { name: rejected, type: quorum, declare_on: rabbit1 }
  - { name: urgent, type: quorum, declare_on: rabbit1 }
  - { name: held, type: quorum, declare_on: rabbit1 }
workloads:
  - { name: to-nacked, publish: { routing_key: nacked, via: rabbit1, rate: 5/s, messages: 4, confirms: true } }
  - { name: nacker, consume: { queue: nacked, via: rabbit1, prefetch: 1, fail_first: 100, refuse_with: nack, requeue: true, processing_time: 20ms } }
  - { name: to-rejected, publish: { routing_key: rejected, via: rabbit1, rate: 5/s, messages: 4, confirms: true } }
  - { name: rejecter, consume: { queue: rejected, via: rabbit1, prefetch: 1, fail_first: 100, refuse_with: reject, requeue: true, processing_time: 20ms } }
  - { name: to-urgent, publish: { routing_key: urgent, via: rabbit1, rate: 20/s, messages: 60, confirms: true, priority: [0, 0, 9] } }
  - { name: reader, consume: { queue: urgent, via: rabbit1, prefetch: 1, start: 6s } }
  - { name: to-held, publish: { routing_key: held, via: rabbit1, rate: 5/s, messages: 10, confirms: true } }
  - { name: hoarder, consume: { queue: held, via: rabbit3, prefetch: 10, ack: never } }
  - { name: heir, consume: { queue: held, via: rabbit2, prefetch: 10, start: 5s } }
chaos:
  - { at: 12s, kill: rabbit3 }
  - { at: 20s, start: rabbit3 }
settle: 15s
