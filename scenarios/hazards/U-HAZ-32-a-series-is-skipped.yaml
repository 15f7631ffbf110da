# yaml-language-server: $schema=../scenario.schema.json
name: U-HAZ-32-a-series-is-skipped
description: >-
  U-HAZ-32. A node of a cluster of 3.13 is started as 4.3 by mistake. It moves the metadata of the whole cluster to
  another store, and the old nodes cannot follow. Four seconds later they have neither users nor queues, and refuse
  every login (U-29). An upgrade by way of 4.2 does no harm.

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
