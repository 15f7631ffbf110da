# yaml-language-server: $schema=../scenario.schema.json
name: U-HAZ-39-no-way-back
description: >-
  U-HAZ-39. The first node of a 3.13 cluster is upgraded to 4.2. Something looks wrong, so it is rolled back. No feature
  flag was enabled, but the new version has already modified a data store, and 3.13 waits 5 min for that store and exits
  (U-12). As 4.2, the node would be up in seconds with all its data.

rabbitmq: "3.13"
nodes: [rabbit1, rabbit2, rabbit3]

chaos:
  - { at: 1s, upgrade: rabbit1, to: "4.2" }
  - { at: 15s, upgrade: rabbit1, to: "3.13", give_up: 20s }
settle: 20s
matrix:
  chaos.1.to: ["3.13", "4.2"]

expect:
  hazard:
    id: U-HAZ-39
    rule: U-12
    cells: { chaos.1.to: "3.13" }
    shows:
      at: [{ time: end, nodes: { rabbit1: booting } }]
  other_damage: any
