# yaml-language-server: $schema=../scenario.schema.json
name: U-HAZ-32-a-series-is-skipped
description: >-
  U-HAZ-32. A node in a 3.13 cluster is started as 4.3 by mistake. It migrates the whole cluster's metadata to Khepri,
  which the old nodes cannot handle: 4 s later they have no users or queues, and refuse every login (U-29). Upgrading
  through 4.2 is safe.

rabbitmq: "3.13"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: orders, declare_on: rabbit1, arguments: { x-queue-type: quorum } }

chaos:
  - { at: 2s, upgrade: rabbit3, to: "4.3" }
  - { at: 25s, amqp: { queue.declare: { queue: orders, passive: true } }, via: rabbit1 }
settle: 10s
matrix:
  chaos.0.to: ["4.3", "4.2"]

expect:
  hazard:
    id: U-HAZ-32
    rule: U-29
    cells: { chaos.0.to: "4.3" }
    shows:
      at: [{ time: end, nodes: { rabbit3: down } }]
  other_damage: any
