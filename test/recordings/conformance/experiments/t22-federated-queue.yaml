name: t22-federated-queue
description: "A federated queue moves messages only to a waiting consumer."
nodes: { east1: { cluster: east }, west1: { cluster: west } }
queues:
  - { name: orders, durable: true, cluster: [east, west] }
policies:
  - { name: federated, pattern: "^orders$", apply-to: queues, definition: { federation-upstream: east }, cluster: west }
parameters:
  - { component: federation-upstream, name: east, cluster: west, value: { uri: "amqp://east1", prefetch-count: 20 } }
workloads:
  - { name: till, publish: { routing_key: orders, via: east1, rate: 40/s, messages: 640, start: 1s, confirms: true } }
  - { name: west, consume: { queue: orders, via: west1, prefetch: 10, processing_time: 5ms, start: 4s, stop: 14s } }
  - { name: east, consume: { queue: orders, via: east1, prefetch: 10, processing_time: 5ms, start: 8s, stop: 11s } }
settle: 6s
