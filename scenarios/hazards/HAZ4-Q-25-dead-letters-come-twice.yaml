# yaml-language-server: $schema=../scenario.schema.json
name: HAZ4-Q-25-dead-letters-come-twice
description: >-
  HAZ4-Q-25. With at-least-once dead-lettering, the leader's node is killed while some messages are in flight to the
  target. The new leader does not know which have arrived, and republishes them all (QQ-25). An idempotent consumer on
  the target queue processes each only once.

rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
links:
  - { between: all, latency: 20ms }
exchanges:
  - { name: late, type: fanout }
queues:
  - name: orders
    declare_on: rabbit1
    arguments: { x-queue-type: quorum, x-message-ttl: 200, x-dead-letter-exchange: late, x-dead-letter-strategy: at-least-once, x-overflow: reject-publish }
  - { name: overdue, declare_on: rabbit2, arguments: { x-queue-type: quorum } }
bindings:
  - { source: late, destination: overdue }

workloads:
  - { name: till, publish: { routing_key: orders, via: rabbit2, rate: 200/s, start: 1s, stop: 10s, confirms: true } }
  - { name: clerk, consume: { queue: overdue, via: rabbit2, prefetch: 100, dedupe: false } }

chaos:
  - { at: 5s, kill: rabbit1 }
settle: 15s
matrix:
  workloads.clerk.consume.dedupe: [false, true]

expect:
  hazard: { id: HAZ4-Q-25, rule: QQ-25, outcome: duplicated, cells: { workloads.clerk.consume.dedupe: false } }
  other_damage: any
