# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-12-backlog-processed-on-both-sides
description: >-
  HAZ-12. A split-brain leaves a leader on each side, both with the same backlog. Each side's consumer processes and
  acknowledges it (MIR-48) without the other side seeing those acks, so every message is processed twice. With
  `pause_minority`, only one side serves clients.
rabbitmq: "3.10"
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 4s
cluster_partition_handling: ignore
policies:
  - { name: ha-all, pattern: "^ha\\.", definition: { ha-mode: all, ha-sync-mode: automatic } }
queues:
  - { name: ha.q, durable: true, declare_on: rabbit1 }

workloads:
  - { name: backlog, publish: { routing_key: ha.q, via: rabbit2, rate: 100/s, messages: 100, start: 500ms, confirms: true } }
  - { name: left, consume: { queue: ha.q, via: rabbit1, prefetch: 10, start: 10s, stop: 14s } }
  - { name: right, consume: { queue: ha.q, via: rabbit3, prefetch: 10, start: 10s, stop: 14s } }

chaos:
  - { at: 2s, partition: [[rabbit1], [rabbit2, rabbit3]], for: 14s }
settle: 10s
matrix:
  cluster_partition_handling: [ignore, autoheal, pause_minority]

expect:
  hazard:
    id: HAZ-12
    rule: MIR-48
    outcome: duplicated
    messages: 100
    cells: [{ cluster_partition_handling: ignore }, { cluster_partition_handling: autoheal }]
  messages: { confirmed: 100, confirmed_lost: 0 }
  other_damage: any
