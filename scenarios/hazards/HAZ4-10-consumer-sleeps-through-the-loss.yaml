# yaml-language-server: $schema=../scenario.schema.json
name: HAZ4-10-consumer-sleeps-through-the-loss
description: >-
  HAZ4-10. The node of a classic queue restarts, and a consumer on another node gets a single cancel notification
  (C4-11). If it ignores that, it stays connected but never receives another message, although the queue is back within
  seconds. A consumer that resubscribes keeps working.

rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: orders, durable: true, declare_on: rabbit1 }

workloads:
  - { name: till, publish: { routing_key: orders, via: rabbit2, rate: 10/s, messages: 100, start: 30s, stop: 45s, confirms: true } }
  - { name: clerk, consume: { queue: orders, via: rabbit2, resubscribe: false } }

chaos:
  - { at: 5s, kill: rabbit1 }
  - { at: 7s, start: rabbit1 }
settle: 10s
matrix:
  workloads.clerk.consume.resubscribe: [false, true]

expect:
  hazard:
    id: HAZ4-10
    rule: C4-11
    cells: { workloads.clerk.consume.resubscribe: false }
    shows:
      messages: { delivered: 0, drained: 100 }
      at: [{ time: before_drain, clients: { clerk: cancelled } }]
  other_damage: any
