# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-38-slow-client-is-taken-for-dead
description: >-
  HAZ-38. A consumer freezes for several seconds, for example in a GC pause. It misses its heartbeats, so the broker
  closes its connection (BRK-48) and redelivers its unacknowledged messages to other consumers. A heartbeat timeout well
  above such pauses prevents this.
rabbitmq: "3.10"
nodes: [rabbit1]
queues:
  - { name: orders }

workloads:
  - { name: till, publish: { routing_key: orders, rate: 100/s, messages: 20, start: 1s, confirms: true } }
  - { name: worker, consume: { queue: orders, prefetch: 20, processing_time: 300ms, heartbeat: 2s } }

chaos:
  - { at: 2s, freeze_client: worker, for: 8s }
settle: 25s
matrix:
  workloads.worker.consume.heartbeat: [2s, 60s]

expect:
  hazard:
    id: HAZ-38
    rule: BRK-48
    outcome: duplicated
    cells: { workloads.worker.consume.heartbeat: 2s }
  other_damage: any
