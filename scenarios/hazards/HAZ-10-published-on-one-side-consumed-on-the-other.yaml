# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-10-published-on-one-side-consumed-on-the-other
description: >-
  HAZ-10. With `ignore`, a network partition puts all publishers on one side and all consumers on the other. The
  publishers' side has its own leader, which confirms every message (MIR-48) but has no consumers, and the other side
  cannot reach it even after the network heals. With `pause_minority`, the publishers' node closes its listeners instead.
rabbitmq: "3.10"
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 4s
cluster_partition_handling: ignore
policies:
  - { name: ha-all, pattern: "^ha\\.", definition: { ha-mode: all, ha-sync-mode: automatic } }
queues:
  - { name: ha.q, durable: true, declare_on: rabbit1 }

workloads:
  - { name: till, publish: { routing_key: ha.q, via: [rabbit1, rabbit2], rate: 20/s, messages: 100, start: 10s, stop: 20s, confirms: true } }
  - { name: warehouse, consume: { queue: ha.q, via: rabbit3, prefetch: 10, stop: 30s } }

chaos:
  - { at: 2s, partition: [[rabbit1], [rabbit2, rabbit3]], for: 22s }
settle: 15s
matrix:
  cluster_partition_handling: [ignore, pause_minority]

expect:
  hazard:
    id: HAZ-10
    rule: PAR-5
    cells: { cluster_partition_handling: ignore }
    shows:
      messages: { confirmed: 100, delivered: 0 }
      at: [{ time: 22s, seen_by: rabbit1, queues: { ha.q: { messages_ready: 100, messages_unacknowledged: 0 } } }]
  other_damage: any
