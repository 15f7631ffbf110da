# yaml-language-server: $schema=../scenario.schema.json
name: U-HAZ-20-khepri-too-early
description: >-
  U-HAZ-20. Khepri is experimental in 3.13. A cluster that has enabled it cannot be upgraded, because no later version
  can read its metadata (U-25). Without the flag, the node boots as 4.2.

rabbitmq: "3.13"
nodes: [rabbit1, rabbit2, rabbit3]

chaos:
  - { at: 2s, rabbitmqctl: enable_feature_flag --opt-in khepri_db, on: rabbit1 }
  - { at: 8s, upgrade: rabbit1, to: "4.2" }
settle: 15s
matrix:
  chaos.0.rabbitmqctl: [enable_feature_flag --opt-in khepri_db, list_feature_flags]

expect:
  hazard:
    id: U-HAZ-20
    rule: U-25
    cells: { chaos.0.rabbitmqctl: enable_feature_flag --opt-in khepri_db }
    shows:
      at: [{ time: end, nodes: { rabbit1: down } }]
  other_damage: any
