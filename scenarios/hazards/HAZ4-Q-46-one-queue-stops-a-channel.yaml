# yaml-language-server: $schema=../scenario.schema.json
name: HAZ4-Q-46-one-queue-stops-a-channel
description: >-
  HAZ4-Q-46. A publisher sends orders and log lines on one channel. The order queue has lost quorum, so the first order
  blocks the channel for over a minute while it waits for a leader (QQ-10). The log lines behind it wait too, although
  their queue is healthy. On a separate channel, they are not held up.

rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3, rabbit4, rabbit5]
queues:
  - { name: orders, declare_on: rabbit4, arguments: { x-queue-type: quorum, x-quorum-initial-group-size: 1 } }
  - { name: log, declare_on: rabbit1, arguments: { x-queue-type: quorum } }

workloads:
  - { name: shop, publish: { routing_key: [log, orders], via: rabbit1, rate: 10/s, start: 10s, stop: 100s, confirms: true } }

chaos:
  - { at: 5s, power_off: rabbit4 }
  - { at: 90s, start: rabbit4 }
settle: 150s
matrix:
  workloads.shop.publish.routing_key: [[log, orders], [log, log]]

expect:
  hazard:
    id: HAZ4-Q-46
    rule: QQ-10
    cells: { workloads.shop.publish.routing_key: [log, orders] }
    shows:
      availability: { longest_without_confirm: "> 55" }
  other_damage: any
