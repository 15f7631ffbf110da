# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-62-quorum-queue-without-majority
description: >-
  HAZ-62. Two of a quorum queue's three members are down. It cannot elect a leader, so nothing is confirmed or delivered
  (QQ-3). With five members on five nodes, it tolerates two failures.
rabbitmq: "3.10"
nodes: [rabbit1, rabbit2, rabbit3, rabbit4, rabbit5]
queues:
  - { name: orders, durable: true, declare_on: rabbit1, arguments: { x-queue-type: quorum, x-quorum-initial-group-size: 5 } }

workloads:
  - { name: till, publish: { routing_key: orders, via: rabbit1, rate: 20/s, start: 1s, stop: 20s, confirms: true } }

chaos:
  - { at: 5s, kill: [rabbit2, rabbit3] }
settle: 5s
matrix:
  nodes: [[rabbit1, rabbit2, rabbit3], [rabbit1, rabbit2, rabbit3, rabbit4, rabbit5]]

expect:
  hazard:
    id: HAZ-62
    rule: QQ-3
    cells: { nodes: [rabbit1, rabbit2, rabbit3] }
    shows:
      availability: { longest_without_confirm: { min: 14 } }
  other_damage: any
