# yaml-language-server: $schema=../scenario.schema.json
name: imported-definitions
description: >-
  This scenario takes its queues, exchanges, bindings and policies from a real cluster's export (`rabbitmqctl
  export_definitions FILE`). It adds a workload, a fault, and one detail that exports lack: the node that hosts a queue.
  When that node is killed, the mirrored queue fails over, while the non-mirrored queue and its messages are unavailable
  until the node is back.
rabbitmq: "3.10"
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 8s
definitions: imported-definitions.json
queues:
  # An entry with the same name overrides the one in the export.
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
  other_damage: any
