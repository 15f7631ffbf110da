# yaml-language-server: $schema=../scenario.schema.json
name: U-HAZ-24-next-node-too-early
description: >-
  U-HAZ-24. One of three nodes is still down when the next is stopped for its upgrade. Quorum queues lose quorum, and
  all clients wait until one of the two is back (QQ-3). With `drain: true`, the step first runs `rabbitmq-upgrade
  await_online_quorum_plus_one`, which waits for the first node.

rabbitmq: "4.1"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: orders, declare_on: rabbit1, arguments: { x-queue-type: quorum } }
workloads:
  - { name: till, publish: { routing_key: orders, via: rabbit1, rate: 20/s, stop: 40s, confirms: true } }

chaos:
  - { at: 2s, kill: rabbit3 }
  - { at: 4s, upgrade: rabbit2, to: "4.2", drain: false }
  - { at: 20s, start: rabbit3 }
settle: 15s
matrix:
  chaos.1.drain: [false, true]

expect:
  hazard:
    id: U-HAZ-24
    rule: QQ-3
    cells: { chaos.1.drain: false }
    shows:
      availability: { longest_without_confirm: "> 2" }
  other_damage: any
