name: t22-federated-exchange
description: "A federated exchange buffers messages upstream while the link is down."
nodes: { east1: { cluster: east }, west1: { cluster: west } }
exchanges:
  - { name: orders, type: topic, durable: true, cluster: [east, west] }
queues:
  - { name: ledger, durable: true, cluster: east }
  - { name: warehouse, durable: true, cluster: west }
bindings:
  - { source: orders, destination: ledger, routing_key: "#", cluster: east }
  - { source: orders, destination: warehouse, routing_key: "order.*", cluster: west }
policies:
  - { name: federated, pattern: "^orders$", apply-to: exchanges, definition: { federation-upstream: east }, cluster: west }
parameters:
  - { component: federation-upstream, name: east, cluster: west, value: { uri: "amqp://east1?heartbeat=2", reconnect-delay: 1 } }
workloads:
  - { name: till, publish: { exchange: orders, routing_key: [order.new, bill.new], via: east1, rate: 40/s, messages: 640, start: 2s, confirms: true } }
  - { name: office, consume: { queue: ledger, via: east1, prefetch: 100, start: 500ms } }
  - { name: picker, consume: { queue: warehouse, via: west1, prefetch: 100, start: 500ms } }
chaos:
  - { at: 6s, cut: [east1, west1], for: 8s }
settle: 14s
