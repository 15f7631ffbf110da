# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-33-kill-brings-acked-messages-back
description: >-
  HAZ-33. The node of a non-mirrored queue is killed before the latest acks are flushed to disk. Persistent messages
  that had just been acknowledged are recovered and redelivered (BRK-25, BRK-26). A consumer that tracks message IDs
  recognises them.
rabbitmq: "3.10"
nodes: [rabbit1]
queues:
  - { name: orders, durable: true }

workloads:
  - { name: till, publish: { routing_key: orders, rate: 200/s, messages: 200, start: 1s, confirms: true } }
  - { name: worker, consume: { queue: orders, prefetch: 10, dedupe: false } }

chaos:
  - { at: 1500ms, kill: rabbit1 }
  - { at: 4s, start: rabbit1 }
settle: 12s
matrix:
  workloads.worker.consume.dedupe: [false, true]

expect:
  hazard:
    id: HAZ-33
    rule: BRK-26
    outcome: duplicated
    cells: { workloads.worker.consume.dedupe: false }
  other_damage: any
