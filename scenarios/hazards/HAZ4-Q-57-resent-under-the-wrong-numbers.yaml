# yaml-language-server: $schema=../scenario.schema.json
name: HAZ4-Q-57-resent-under-the-wrong-numbers
description: >-
  HAZ4-Q-57. One channel publishes to a stream and to a classic queue. When the stream's writer fails, a channel of
  RabbitMQ 3.13 resends its unconfirmed events under its confirm numbers, which are about 200 ahead of the stream's own
  (S4-26). The new writer then confirms the next 200 events without storing them. RabbitMQ 4.0 loses nothing.

rabbitmq: "3.13"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: events, declare_on: rabbit1, type: stream }
  - { name: mails, declare_on: rabbit2 }

workloads:
  - name: shop
    publish: { routing_key: [events, mails], via: rabbit2, rate: 40/s, stop: 30s, confirms: true }
  - { name: audit, consume: { queue: events, via: rabbit2, prefetch: 100, arguments: { x-stream-offset: first } } }
  - { name: mailer, consume: { queue: mails, via: rabbit2 } }

chaos:
  - { at: 10s, freeze: rabbit1 }
  - { at: 11s, kill: rabbit1 }
settle: 5s
matrix:
  rabbitmq: ["3.13", "4.0"]

expect:
  hazard: { id: HAZ4-Q-57, rule: S4-26, outcome: lost, cells: { rabbitmq: "3.13" } }
  other_damage: any
