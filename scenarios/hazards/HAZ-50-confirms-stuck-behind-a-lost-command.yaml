# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-50-confirms-stuck-behind-a-lost-command
description: >-
  HAZ-50. The connection between a channel's node and a quorum queue leader is reset, and the few commands in flight are
  lost. The channel does not resend them while the leader is unchanged and fewer than 32 are pending (QQ-13), so neither
  these publishes nor later ones are confirmed. A publisher with a confirm timeout republishes them.
rabbitmq: "3.10"
nodes: [rabbit1, rabbit2, rabbit3]
links:
  - { between: all, latency: 20ms }
queues:
  - { name: orders, durable: true, declare_on: rabbit1, arguments: { x-queue-type: quorum } }

workloads:
  - { name: till, publish: { routing_key: orders, via: rabbit3, rate: 50/s, messages: 60, start: 1s, confirms: true, republish_unconfirmed: true, confirm_timeout: never } }

chaos:
  - { at: 2010ms, reset: [rabbit1, rabbit3] }
settle: 90s
matrix:
  workloads.till.publish.confirm_timeout: [never, 5s]

expect:
  hazard:
    id: HAZ-50
    rule: QQ-13
    outcome: lost
    cells: { workloads.till.publish.confirm_timeout: never }
  other_damage: any
