# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-22-kill-loses-the-unflushed-tail
description: >-
  HAZ-22. A persistent message is written to disk at the next flush. Without confirms, the flush waits for an idle
  moment (BRK-23). The node is killed and boots again, and the messages after the last flush are gone. With confirms, a
  publisher knows which messages are on disk and publishes the rest again.

nodes: [rabbit1]
queues:
  - { name: orders, durable: true }

workloads:
  - { name: till, publish: { routing_key: orders, rate: 1000/s, messages: 2000, start: 500ms } }

chaos:
  - { at: 1500ms, kill: rabbit1 }
  - { at: 4s, start: rabbit1 }
settle: 12s
matrix:
  workloads.till.publish:
    - &unsure { routing_key: orders, rate: 1000/s, messages: 2000, start: 500ms }
    - { routing_key: orders, rate: 1000/s, messages: 2000, start: 500ms, confirms: true, republish_unconfirmed: true }

expect:
  hazard:
    id: HAZ-22
    rule: BRK-23
    outcome: lost
    cells: { workloads.till.publish: *unsure }
