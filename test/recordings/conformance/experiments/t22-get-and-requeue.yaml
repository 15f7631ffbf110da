name: t22-get-and-requeue
description: "basic.get with and without acknowledgement, and the position of requeued messages."
nodes: [rabbit1]
queues:
  - { name: polled, durable: true }
  - { name: peeked, durable: true }
  - { name: spun, durable: true }
  - { name: held, durable: true }
workloads:
  - { name: shop, publish: { routing_key: [polled, peeked, spun, held], rate: 40/s, messages: 120, start: 500ms, confirms: true } }
  - { name: poller, get: { queue: polled, every: 100ms, ack: manual, start: 1s, stop: 9s } }
  - { name: peeker, get: { queue: peeked, every: 500ms, ack: never, start: 5s, stop: 8s } }
  - { name: holder, consume: { queue: held, prefetch: 10, ack: never, start: 5s, stop: 7s } }
  - { name: heir, consume: { queue: held, prefetch: 3, processing_time: 10ms, start: 8s } }
chaos:
  - { at: 5s, amqp: { basic.get: { queue: spun } } }
  - { at: 6s, amqp: { basic.get: { queue: spun } } }
  - { at: 7s, amqp: { basic.get: { queue: spun, no_ack: true } } }
  - { at: 8s, amqp: { queue.purge: { queue: spun } } }
  - { at: 9s, amqp: { basic.get: { queue: spun } } }
settle: 3s
