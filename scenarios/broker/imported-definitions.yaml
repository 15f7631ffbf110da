# yaml-language-server: $schema=../scenario.schema.json
name: imported-definitions
description: >-
  The export of a real cluster (`rabbitmqctl export_definitions FILE`) is the topology of this scenario. So its queues,
  exchanges, bindings and policies need not be written again. The scenario adds a load, a failure, and a fact that no
  export has: the node on which one queue was declared. When that node dies, the mirrored queue continues on another
  node. The queue without a mirror and its messages wait for their node.

nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 8s
definitions: imported-definitions.json
queues:
  # A row of the same name replaces the export's.
  - { name: ha.orders, declare_on: rabbit1 }

workloads:
  - { name: shop, publish: { exchange: orders, routing_key: order.new, via: rabbit2, rate: 20/s, start: 1s, stop: 30s, confirms: true } }
  - { name: warehouse, consume: { queue: ha.orders, via: rabbit2, prefetch: 10, processing_time: 5ms } }
  - { name: bookkeeping, consume: { queue: audit, via: [rabbit2, rabbit3], prefetch: 10 } }

chaos:
  - { at: 10s, kill: rabbit1 }
  - { at: 20s, start: rabbit1 }

expect:
  messages: { confirmed_lost: 0 }
  at:
    - { time: 15s, queues: { ha.orders: { state: running, master: [rabbit2, rabbit3] }, audit: { state: down } } }
    - { time: end, queues: { ha.orders: { master: [rabbit2, rabbit3] }, audit: { state: running, master: rabbit1 } } }
  timeline:
    - { event: queue_promoted, queue: ha.orders, synchronised: true, count: 1 }
