# yaml-language-server: $schema=../scenario.schema.json
name: HAZ4-02-silence-about-a-lost-queue
description: >-
  HAZ4-2. On RabbitMQ 4.3, the broker keeps routing to a classic queue while its only node restarts (C4-9). A publisher
  without confirms loses everything that it sends in that time, and never finds out. With confirms, it gets a nack for
  each message and republishes it.

rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: orders, durable: true, declare_on: rabbit1 }

workloads:
  - { name: till, publish: { routing_key: orders, via: rabbit2, rate: 20/s, messages: 400, start: 1s } }

chaos:
  - { at: 5s, rabbitmqctl: stop_app, on: rabbit1 }
  - { at: 15s, rabbitmqctl: start_app, on: rabbit1 }
settle: 10s
matrix:
  workloads.till.publish:
    - &unsure { routing_key: orders, via: rabbit2, rate: 20/s, messages: 400, start: 1s }
    - { routing_key: orders, via: rabbit2, rate: 20/s, messages: 400, start: 1s, confirms: true, republish_unconfirmed: true }

expect:
  hazard:
    id: HAZ4-2
    rule: C4-1
    outcome: lost
    messages: "> 150"
    confirmed: 0
    cells: { workloads.till.publish: *unsure }
  other_damage: any
