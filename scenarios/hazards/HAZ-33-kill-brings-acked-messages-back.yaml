# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-33-kill-brings-acked-messages-back
description: >-
  HAZ-33. The node of an unmirrored queue is killed before the latest acks are flushed to disk. The persistent messages
  that were acked a moment before come back with the node, flagged as redelivered (BRK-25, BRK-26). A consumer that
  remembers ids is not misled.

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
