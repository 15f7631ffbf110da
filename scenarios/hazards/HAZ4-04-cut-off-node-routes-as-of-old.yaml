# yaml-language-server: $schema=../scenario.schema.json
name: HAZ4-04-cut-off-node-routes-as-of-old
description: >-
  HAZ4-4. While rabbit3 is partitioned, a new queue is created on the other side. Publishers on rabbit3 notice nothing: their
  connections stay open, and every publish is confirmed (K-32). Messages meant only for the new queue are lost, and those
  meant for both it and an old queue reach only the old one. Clients that move away from a node in the minority lose nothing.

rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
exchanges:
  - { name: orders, type: fanout }
queues:
  - { name: archive, durable: true, declare_on: rabbit3 }
bindings:
  - { source: orders, destination: archive }

workloads:
  - { name: shop, publish: { exchange: orders, via: rabbit3, rate: 20/s, messages: 100, start: 30s, confirms: true } }
  - { name: office, publish: { routing_key: billing, via: rabbit3, rate: 20/s, messages: 100, start: 30s, confirms: true } }

chaos:
  - { at: 5s, partition: [[rabbit3], [rabbit1, rabbit2]], for: 60s }
  - { at: 20s, amqp: { queue.declare: { queue: billing, durable: true } }, via: rabbit1 }
  - { at: 22s, amqp: { queue.bind: { queue: billing, exchange: orders } }, via: rabbit1 }
settle: 10s
matrix:
  workloads.office.publish.via: [rabbit3, rabbit1]

expect:
  hazard: { id: HAZ4-4, rule: K-32, outcome: lost, messages: 100, confirmed: 100, cells: { workloads.office.publish.via: rabbit3 } }
  workloads: { shop: { confirmed: 100 } }
  queues: { archive: { drained: 100 } }
  other_damage: any
