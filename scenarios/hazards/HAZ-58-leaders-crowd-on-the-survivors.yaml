# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-58-leaders-crowd-on-the-survivors
description: >-
  HAZ-58. Two nodes each lead one queue, and rabbit1 is restarted. Its queue fails over to rabbit2 and does not move
  back (MIR-51), so rabbit1 is idle and the next failure affects both queues. No setting moves a leader back: an
  operator has to run `rebalance` once the mirrors are synchronised (HAZ-19).
rabbitmq: "3.10"
nodes: [rabbit1, rabbit2]
policies:
  - { name: ha-all, pattern: "^ha\\.", definition: { ha-mode: all, ha-sync-mode: automatic } }
queues:
  - { name: ha.left, durable: true, declare_on: rabbit1 }
  - { name: ha.right, durable: true, declare_on: rabbit2 }

chaos:
  - { at: 2s, rabbitmqctl: "stop_app", on: rabbit1 }
  - { at: 5s, rabbitmqctl: "start_app", on: rabbit1 }
  - { at: 12s, rabbitmqctl: "list_queues name", on: rabbit1 }
settle: 15s
matrix:
  chaos.2:
    - &looks-on { at: 12s, rabbitmqctl: "list_queues name", on: rabbit1 }
    - { at: 12s, rabbitmq-queues: "rebalance all", on: rabbit1 }

expect:
  hazard:
    id: HAZ-58
    cells: { chaos.2: *looks-on }
    shows:
      at: [{ time: end, nodes: { rabbit1: running }, queues: { ha.left: { master: rabbit2 }, ha.right: { master: rabbit2 } } }]
  other_damage: any
