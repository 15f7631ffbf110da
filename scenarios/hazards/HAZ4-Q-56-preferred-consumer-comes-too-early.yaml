# yaml-language-server: $schema=../scenario.schema.json
name: HAZ4-Q-56-preferred-consumer-comes-too-early
description: >-
  HAZ4-Q-56. A standby is the single active consumer while the preferred one is down. Its node crashes with 5
  unacknowledged orders, and the preferred consumer subscribes before they are requeued. A 4.3 queue then waits for the
  standby to finish, forgetting that it is gone (Q4-34), and delivers nothing for 30 min. A consumer with the same
  priority takes over after a minute.

rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: orders, declare_on: rabbit1, arguments: { x-queue-type: quorum, x-single-active-consumer: true } }

workloads:
  - { name: shop, publish: { routing_key: orders, via: rabbit1, rate: 10/s, start: 1s, stop: 120s, confirms: true } }
  - { name: spare, consume: { queue: orders, via: rabbit3, prefetch: 5, processing_time: 1s, reconnect: never } }
  - { name: preferred, consume: { queue: orders, via: rabbit2, prefetch: 5, arguments: { x-priority: 10 }, start: 20s } }

chaos:
  - { at: 10s, kill: rabbit3 }
  - { at: 40s, start: rabbit3 }
settle: 20s
matrix:
  workloads.preferred.consume.arguments.x-priority: [10, 0]

expect:
  hazard:
    id: HAZ4-Q-56
    rule: Q4-34
    outcome: stuck
    cells: { workloads.preferred.consume.arguments.x-priority: 10 }
  other_damage: any
