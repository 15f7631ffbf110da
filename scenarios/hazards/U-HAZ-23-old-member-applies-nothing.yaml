# yaml-language-server: $schema=../scenario.schema.json
name: U-HAZ-23-old-member-applies-nothing
description: >-
  U-HAZ-23. Two of three nodes run 4.0, and the upgrade of the last one is delayed. As soon as an upgraded node leads a
  quorum queue, it switches to the 4.0 state machine. The old member stores new entries but stops applying them (U-36),
  so a consumer on its node receives nothing until that node is upgraded. Since 4.1, a queue switches only when all
  members support it.

rabbitmq: "3.13"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: orders, declare_on: rabbit3, arguments: { x-queue-type: quorum } }
workloads:
  - { name: till, publish: { routing_key: orders, via: rabbit1, rate: 20/s, stop: 70s, confirms: true } }
  - { name: clerk, consume: { queue: orders, via: rabbit3, prefetch: 10 } }

chaos:
  - { at: 2s, upgrade: [rabbit1, rabbit2], to: "4.0", pause: 3s }
  - { at: 25s, rolling_restart: [rabbit3] }
  - { at: 60s, upgrade: rabbit3, to: "4.0" }
settle: 15s
matrix:
  chaos.0.to: ["4.0", "4.1"]

expect:
  hazard:
    id: U-HAZ-23
    rule: U-36
    cells: { chaos.0.to: "4.0" }
    shows:
      availability: { longest_without_delivery: "> 20" }
  other_damage: any
