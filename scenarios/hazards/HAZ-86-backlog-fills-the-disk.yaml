# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-86-backlog-fills-the-disk
description: >-
  HAZ-86. The consumer of "exports" stops after 10 s, and the backlog fills the disk (DSK-1). The alarm also blocks the
  shop, whose own queue is empty. A disk of 4 GB holds the whole backlog.

rabbitmq: "4.2"
nodes: [rabbit1]
queues:
  - { name: exports, durable: true }
  - { name: orders, durable: true }

workloads:
  - { name: exporter, publish: { routing_key: exports, body: 8MB, rate: 2/s, messages: 200, confirms: true } }
  - { name: importer, consume: { queue: exports, prefetch: 10, stop: 10s } }
  - { name: shop, publish: { routing_key: orders, rate: 1/s, messages: 100, confirms: true } }
  - { name: billing, consume: { queue: orders, prefetch: 10 } }

settle: 110s
matrix:
  disk.size: [1GB, 4GB]

expect:
  hazard:
    id: HAZ-86
    rule: DSK-1
    cells: { disk.size: 1GB }
    shows:
      workloads: { shop: { confirmed: { max: 90 } } }
  other_damage: any
