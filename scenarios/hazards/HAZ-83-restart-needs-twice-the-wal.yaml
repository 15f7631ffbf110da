# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-83-restart-needs-twice-the-wal
description: >-
  HAZ-83. A pod runs well within its limit of 512 MiB, with 240 MB in its WAL, until it is killed once. Booting takes
  twice the WAL (MEM-11), so the pod is OOM-killed at every start and never comes back. With a WAL of 64 MiB, it
  recovers.

rabbitmq: "4.2"
nodes: { kind: StatefulSet, replicas: 1, resources: { limits: { memory: 512Mi } } }
oom_kill: true
config: { vm_memory_high_watermark.absolute: 400MB }
queues:
  - { name: reports, type: quorum }

workloads:
  - { name: exporter, publish: { routing_key: reports, body: 4MB, rate: 5/s, messages: 60, confirms: true } }

chaos:
  - { at: 20s, kill: rabbitmq-0 }
settle: 3m
matrix:
  config.raft.wal_max_size_bytes: [536870912, 67108864]

expect:
  hazard:
    id: HAZ-83
    rule: MEM-11
    cells: { config.raft.wal_max_size_bytes: 536870912 }
    shows:
      messages: { unreachable: 60 }
  other_damage: any
