# yaml-language-server: $schema=../scenario.schema.json
name: HAZ4-Q-32-delayed-retry-lets-others-pass
description: >-
  HAZ4-Q-32. Orders occasionally fail, and the queue waits 1 s before redelivering them (Q4-29). In the meantime, later
  orders from the same customer are processed. Without the delay, a failed order is redelivered immediately, ahead of
  all others.

rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
policies:
  - { name: retry, pattern: "^orders$", definition: { delayed-retry-type: all, delayed-retry-min: 1000 } }
queues:
  - { name: orders, declare_on: rabbit1, arguments: { x-queue-type: quorum } }

workloads:
  - { name: till, publish: { routing_key: orders, via: rabbit1, rate: 20/s, messages: 100, start: 1s, confirms: true } }
  - { name: worker, consume: { queue: orders, via: rabbit2, prefetch: 1, fail: 20%, requeue: true } }

settle: 15s
matrix:
  policies.retry.definition.delayed-retry-type: [all, disabled]

expect:
  hazard:
    id: HAZ4-Q-32
    rule: Q4-29
    cells: { policies.retry.definition.delayed-retry-type: all }
    shows:
      messages: { redelivered: "> 0" }
  other_damage: any
