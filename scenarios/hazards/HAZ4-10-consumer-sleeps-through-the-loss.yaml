# yaml-language-server: $schema=../scenario.schema.json
name: HAZ4-10-consumer-sleeps-through-the-loss
description: >-
  HAZ4-10. The node of a classic queue restarts. The consumer is connected to another node, which tells it once that its
  subscription ended (C4-11). A consumer that ignores this stays connected and never gets a message again, although the
  queue is back after a few seconds. A consumer that subscribes again keeps working.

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
