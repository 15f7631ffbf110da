name: t22-transactions
description: "Transactions that commit, are partly refused or are interrupted, and a commit without a transaction."
nodes: [rabbit1, rabbit2]
exchanges:
  - { name: both, type: fanout, durable: true }
queues:
  - { name: orders, durable: true }
  - { name: cut-short, durable: true }
  - { name: taken-back, durable: true }
  - { name: in, durable: true }
  - { name: out, durable: true }
  - { name: full, durable: true, arguments: { x-max-length: 15, x-overflow: reject-publish } }
  - { name: roomy, durable: true }
bindings:
  - { source: both, destination: full }
  - { source: both, destination: roomy }
policies:
  - { name: mirrored, pattern: "^orders$", definition: { ha-mode: all } }
workloads:
  - { name: shop, publish: { routing_key: orders, via: rabbit2, rate: 50/s, messages: 200, start: 1s, transaction: { messages: 10, rollback: 0% } } }
  - { name: undecided, publish: { routing_key: taken-back, rate: 20/s, messages: 20, start: 1s, transaction: { messages: 10, rollback: 100% } } }
  - { name: killed, publish: { routing_key: cut-short, rate: 10/s, messages: 30, start: 1s, transaction: 10, reconnect: never } }
  - { name: feeder, publish: { routing_key: in, rate: 20/s, messages: 40, start: 1s, confirms: true } }
  - { name: worker, service: { queue: in, prefetch: 5, processing_time: 20ms, via: rabbit2, publish: { routing_key: out, transaction: true } } }
  - { name: unlucky, publish: { exchange: both, rate: 50/s, messages: 20, start: 1s, transaction: 10, reconnect: never } }
chaos:
  - { at: 2450ms, kill_client: killed }
  - { at: 3s, amqp: { basic.publish: { routing_key: roomy, transaction: commit } } }
  - { at: 3500ms, amqp: { basic.publish: { routing_key: roomy, transaction: rollback } } }
  - { at: 4s, amqp: { tx.commit: {} } }
  - { at: 4500ms, amqp: { tx.select: {} } }
settle: 5s
