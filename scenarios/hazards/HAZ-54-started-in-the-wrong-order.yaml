# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-54-started-in-the-wrong-order
description: >-
  HAZ-54. A cluster is stopped node by node, and the first node to stop is then started on its own. It waits 5 min for
  the other node's tables (CLU-12) and fails without serving any clients. If the node that stopped last is started
  first, the cluster is up immediately.
rabbitmq: "3.10"
nodes: [rabbit1, rabbit2]

chaos:
  - { at: 2s, rabbitmqctl: "stop", on: rabbit1 }
  - { at: 6s, rabbitmqctl: "stop", on: rabbit2 }
  - { at: 12s, start: rabbit1 }
settle: 320s
matrix:
  chaos.2.start: [rabbit1, rabbit2]

expect:
  hazard:
    id: HAZ-54
    rule: CLU-12
    cells: { chaos.2.start: rabbit1 }
    shows:
      at: [{ time: 60s, nodes: { rabbit1: booting } }]
      timeline:
        - { event: waiting_for_tables, node: rabbit1 }
        - { event: node_started, after: 12s, never: true }
  other_damage: any
