# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-22-kill-loses-the-unflushed-tail
description: >-
  HAZ-22. A persistent message reaches the disk on the next flush, and without confirms the queue only flushes when it
  is idle (BRK-23). When the node is killed and restarted, everything since the last flush is lost. With confirms, the
  publisher knows which messages are on disk, and republishes the rest.
rabbitmq: "3.10"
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
  other_damage: any
