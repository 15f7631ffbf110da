# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-64-frozen-node-wakes-up-stale
description: >-
  HAZ-64. The leader's VM freezes for long enough to be declared down, and a mirror is promoted. The old leader resumes
  and delivers its stale copies of the messages before it learns about the new leader (NET-21). A freeze that is shorter
  than `net_ticktime` has no such effect.
rabbitmq: "3.10"
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 5s
cluster_partition_handling: pause_minority
policies:
  - { name: ha-all, pattern: "^ha\\.", definition: { ha-mode: all, ha-sync-mode: automatic } }
queues:
  - { name: ha.q, durable: true, declare_on: rabbit1 }

workloads:
  - { name: till, publish: { routing_key: ha.q, via: rabbit2, rate: 50/s, messages: 100, start: 500ms, confirms: true } }

chaos:
  - { at: 4s, freeze: rabbit1, for: 12s }
settle: 20s
matrix:
  chaos.0.for: [12s, 2s]

expect:
  hazard:
    id: HAZ-64
    rule: PAR-4
    cells: { chaos.0.for: 12s }
    shows:
      timeline: [{ event: queue_promoted, queue: ha.q }, { event: node_paused, never: true }]
      at: [{ time: 20s, seen_by: rabbit1, queues: { ha.q: { master: rabbit1 } } }]
  other_damage: any
