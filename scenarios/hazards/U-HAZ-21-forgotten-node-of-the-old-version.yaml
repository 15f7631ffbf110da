# yaml-language-server: $schema=../scenario.schema.json
name: U-HAZ-21-forgotten-node-of-the-old-version
description: >-
  U-HAZ-21. A node is left out of an upgrade and forgotten, so the 4.2 feature flags can be enabled. It then tries to
  rejoin, still on 4.1, and is rejected because it does not support all of them (U-4). Before the flags are enabled, it
  can join.

rabbitmq: "4.1"
nodes: [rabbit1, rabbit2, { name: rabbit3, clustered: false }]

chaos:
  - { at: 2s, upgrade: [rabbit1, rabbit2], to: "4.2", pause: 2s }
  - { at: 25s, rabbitmqctl: enable_feature_flag all, on: rabbit1 }
  - { at: 35s, rabbitmqctl: stop_app, on: rabbit3 }
  - { at: 38s, rabbitmqctl: join_cluster rabbit@rabbit1, on: rabbit3 }
  - { at: 42s, rabbitmqctl: start_app, on: rabbit3 }
settle: 15s
matrix:
  chaos.1.rabbitmqctl: [enable_feature_flag all, list_feature_flags]

expect:
  hazard:
    id: U-HAZ-21
    rule: U-4
    cells: { chaos.1.rabbitmqctl: enable_feature_flag all }
    shows:
      at: [{ time: end, running: { rabbit1: [rabbit1, rabbit2] } }]
  other_damage: any
