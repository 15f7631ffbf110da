# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-99-promoted-mirror-deletes-its-queue
description: >-
  HAZ-99. The leader is killed during `sync_queue`, while the mirror waits for a slow disk. On 3.10, the news of that
  death overtakes the request to synchronise. The mirror reads the request as a leader, and deletes the queue (MIR-61).

rabbitmq: "3.10"
nodes: [rabbit1, rabbit2]
policies:
  - { name: ha, pattern: ^orders$, definition: { ha-mode: all } }
queues: [{ name: orders, declare_on: rabbit1 }]

workloads:
  - { name: shop, publish: { routing_key: orders, via: rabbit2, rate: 5/s, stop: 11s, confirms: true } }

chaos:
  - { at: 10s, slow_disk: { node: rabbit2, fsync: 5s }, for: 2s }
  - { at: 11s, rabbitmqctl: sync_queue orders, on: rabbit1 }
  - { at: 13s, kill: rabbit1 }
settle: 20s
matrix:
  rabbitmq: ["3.10", "3.13"]

expect:
  hazard:
    id: HAZ-99
    rule: MIR-61
    outcome: lost
    messages: { min: 50 }
    cells: { rabbitmq: "3.10" }
  other_damage: any
