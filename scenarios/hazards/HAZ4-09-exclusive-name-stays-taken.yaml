# yaml-language-server: $schema=../scenario.schema.json
name: HAZ4-09-exclusive-name-stays-taken
description: >-
  HAZ4-9. A service receives replies through its own exclusive queue. Its node crashes, so it connects to another node
  and redeclares the queue. But the old queue stays in the metadata until the node is back (K-31), so the declaration
  fails with 405. After a graceful shutdown, the name is released immediately.

rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]

workloads:
  - { name: service, consume: { queue: answers, via: [rabbit1, rabbit2], declare: { exclusive: true, durable: false } } }

chaos:
  - { at: 5s, kill: rabbit1 }
  - { at: 25s, start: rabbit1 }
settle: 10s
matrix:
  chaos.0:
    - &crash { at: 5s, kill: rabbit1 }
    - { at: 5s, rabbitmqctl: stop, on: rabbit1 }

expect:
  hazard:
    id: HAZ4-9
    rule: K-31
    cells: { chaos.0: *crash }
    shows:
      timeline:
        - { event: channel_closed, workload: service, code: 405, count: "> 15" }
  at: [{ time: end, clients: { service: connected } }]
  other_damage: any
