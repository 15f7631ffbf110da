name: t24-acknowledgement-timeout
description: "Consumers of a classic and a quorum queue exceed consumer_timeout."
nodes: [rabbit1]
config: { consumer_timeout: 50000 }
queues:
  - { name: work, durable: true }
  - { name: qq, durable: true, arguments: { x-queue-type: quorum } }
workloads:
  - { name: shop, publish: { routing_key: [work, qq], rate: 4/s, messages: 24, start: 2s, confirms: true } }
  - { name: stuck, consume: { queue: work, prefetch: 3, ack: never, start: 1s, stop: 74s } }
  - { name: patient, consume: { queue: qq, prefetch: 3, ack: never, start: 1s, stop: 74s } }
  - { name: slow, consume: { queue: work, prefetch: 1, processing_time: 30s, start: 1s, stop: 74s } }
settle: 2s
