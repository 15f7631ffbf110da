# yaml-language-server: $schema=../scenario.schema.json
name: U-HAZ-31-exclusive-queue-keeps-its-name
description: >-
  U-HAZ-31. An application uses an exclusive queue with a fixed name. Its node does not shut down in time for the
  upgrade and is killed, so the application fails over. With Khepri, the name stays locked until the first node is back
  (C4-10), and the declaration fails with 405. With Mnesia, it succeeds.

rabbitmq: "4.2"
nodes: [rabbit1, rabbit2, rabbit3]
workloads:
  - { name: screen, consume: { queue: news, via: [rabbit1, rabbit2], declare: { exclusive: true } } }

chaos:
  - { at: 3s, kill: rabbit1 }
  - { at: 12s, start: rabbit1, to: "4.3" }
settle: 15s
matrix:
  metadata_store: [khepri, mnesia]

expect:
  hazard:
    id: U-HAZ-31
    cells: { metadata_store: khepri }
    shows:
      timeline: [{ event: channel_closed, workload: screen, code: 405 }]
  other_damage: any
