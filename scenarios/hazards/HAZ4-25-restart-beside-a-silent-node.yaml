# yaml-language-server: $schema=../scenario.schema.json
name: HAZ4-25-restart-beside-a-silent-node
description: >-
  HAZ4-25. A host loses power, and before that is detected, a second node is killed and restarted. Its application needs
  a lock from every node in order to start (K-38), and the unresponsive node does not grant it. For about a minute, two
  of three nodes are down and the quorum queue is unavailable. With a lower `net_ticktime`, the first node has already
  been declared down, and the outage lasts a few seconds.

rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: orders, declare_on: rabbit3, arguments: { x-queue-type: quorum } }

workloads:
  - { name: till, publish: { routing_key: orders, via: rabbit3, rate: 10/s, start: 1s, stop: 150s, confirms: true } }
  - { name: kitchen, consume: { queue: orders, via: rabbit3, prefetch: 10 } }

chaos:
  - { at: 5s, power_off: rabbit1 }
  - { at: 15s, kill: rabbit2 }
  - { at: 16s, start: rabbit2 }
settle: 20s
matrix:
  net_ticktime: [60s, 8s]

expect:
  hazard:
    id: HAZ4-25
    cells: { net_ticktime: 60s }
    shows:
      availability: { longest_without_confirm: { min: 30 } }
  other_damage: any
