# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-69-one-of-several-queues-refuses
description: >-
  HAZ-69. Every message is routed to two queues, and the node of one is killed while publishes are in flight. The broker
  nacks them although the other queue has them (MIR-30), so republishing creates duplicates there. A consumer that
  checks message IDs recognises them.
rabbitmq: "3.10"
nodes: [rabbit1, rabbit2]
exchanges:
  - { name: news, type: fanout }
queues:
  - { name: safe, durable: true, declare_on: rabbit2 }
  - { name: brittle, durable: false, declare_on: rabbit1 }
bindings:
  - { source: news, destination: safe }
  - { source: news, destination: brittle }
links:
  - { between: all, latency: 10ms }

workloads:
  - { name: till, publish: { exchange: news, via: rabbit2, rate: 500/s, messages: 1000, start: 1s, confirms: true, republish_unconfirmed: true } }
  - { name: reader, consume: { queue: safe, via: rabbit2, prefetch: 10, dedupe: false } }

chaos:
  - { at: 2s, kill: rabbit1 }
settle: 8s
matrix:
  workloads.reader.consume.dedupe: [false, true]

expect:
  hazard:
    id: HAZ-69
    rule: MIR-30
    outcome: duplicated
    cells: { workloads.reader.consume.dedupe: false }
  other_damage: any
