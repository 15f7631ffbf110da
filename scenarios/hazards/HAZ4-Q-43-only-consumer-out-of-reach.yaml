# yaml-language-server: $schema=../scenario.schema.json
name: HAZ4-Q-43-only-consumer-out-of-reach
description: >-
  HAZ4-Q-43. The node of a single active consumer is killed. The queue keeps that consumer active for a minute (Q4-34),
  so nothing is delivered although another consumer is waiting. A shorter `consumer_disconnected_timeout` speeds up the
  failover.

rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
config: { consumer_disconnected_timeout: 60000 }
queues:
  - { name: orders, declare_on: rabbit1, arguments: { x-queue-type: quorum, x-single-active-consumer: true } }

workloads:
  - { name: till, publish: { routing_key: orders, via: rabbit1, rate: 10/s, start: 1s, stop: 80s, confirms: true } }
  - { name: active, consume: { queue: orders, via: rabbit3, prefetch: 10, reconnect: never } }
  - { name: waiting, consume: { queue: orders, via: rabbit2, prefetch: 10, start: 2s } }

chaos:
  - { at: 10s, kill: rabbit3 }
settle: 5s
matrix:
  config.consumer_disconnected_timeout: [60000, 5000]

expect:
  messages: { drained: 0 }
  hazard:
    id: HAZ4-Q-43
    rule: Q4-34
    cells: { config.consumer_disconnected_timeout: 60000 }
    shows:
      availability: { longest_without_delivery: "> 59" }
  other_damage: any
