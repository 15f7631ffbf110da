# yaml-language-server: $schema=../scenario.schema.json
name: HAZ4-16-too-few-nodes-are-started
description: >-
  HAZ4-16. After a full cluster shutdown, an operator starts only the node that stopped last, as older versions
  required. It opens no listeners and waits for its peers (K-17), `force_boot` reports success but does nothing (K-18),
  and after 5 min the node exits. Any two nodes would have booted.

rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]

chaos:
  - { at: 2s, rabbitmqctl: stop, on: rabbit3 }
  - { at: 5s, rabbitmqctl: stop, on: rabbit2 }
  - { at: 8s, rabbitmqctl: stop, on: rabbit1 }
  - { at: 20s, start: rabbit1 }
  - { at: 40s, rabbitmqctl: force_boot, on: rabbit1 }
settle: 300s
matrix:
  chaos.3.start: [rabbit1, [rabbit1, rabbit3]]

expect:
  hazard:
    id: HAZ4-16
    rule: K-16
    cells: { chaos.3.start: rabbit1 }
    shows:
      timeline: [{ event: operator, on: rabbit1, exit: 0, after: 40s }]
      at:
        - { time: 300s, nodes: { rabbit1: booting } }
        - { time: end, nodes: { rabbit1: down } }
  other_damage: any
