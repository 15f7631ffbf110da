# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-80-close-overtakes-the-last-publishes
description: >-
  HAZ-80. Cron jobs publish batches to a quorum queue without confirms, and close their connections immediately. Up to
  RabbitMQ 3.12, the leader processes the channel's exit before the publishes that it has buffered, and then drops them
  without an error (QQ-31). Since 3.13, the exit is processed in order.

rabbitmq: "3.12"
nodes: [rabbit1, rabbit2, rabbit3]
queues: [{ name: reminders, type: quorum, declare_on: rabbit1 }]

workloads:
  - { name: cron, count: 8, publish: { routing_key: reminders, via: rabbit2, messages: 100, start: 1s, stop: 1003ms } }
  - { name: mailer, consume: { queue: reminders, via: rabbit3, prefetch: 10 } }

matrix:
  rabbitmq: ["3.12", "3.13"]

expect:
  hazard:
    id: HAZ-80
    rule: QQ-31
    cells: { rabbitmq: "3.12" }
  other_damage: any
