# yaml-language-server: $schema=../scenario.schema.json
name: HAZ4-Q-59-crash-repeats-dead-letters
description: >-
  HAZ4-Q-59. A delay queue with one member is killed just after its messages have expired. It has not saved how far it
  had applied its log, so it dead-letters them again when it is back (QQ-47).

rabbitmq: "4.2"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - name: delay
    type: quorum
    declare_on: rabbit1
    arguments: { x-quorum-initial-group-size: 1, x-message-ttl: 10000, x-dead-letter-exchange: "", x-dead-letter-routing-key: reminders }
  - { name: reminders, type: quorum, declare_on: rabbit2 }

workloads:
  - { name: calendar, publish: { routing_key: delay, via: rabbit2, rate: 20/s, messages: 20, confirms: true } }
  - { name: mailer, consume: { queue: reminders, via: rabbit2, prefetch: 10 } }
chaos:
  - { at: 12s, kill: rabbit1, for: 5s }
matrix:
  queues.delay.arguments.x-quorum-initial-group-size: [1, 3]

expect:
  hazard:
    id: HAZ4-Q-59
    rule: QQ-47
    cells: { queues.delay.arguments.x-quorum-initial-group-size: 1 }
    shows:
      messages: { duplicated: 20 }
  other_damage: any
