# yaml-language-server: $schema=../scenario.schema.json
name: U-HAZ-35-old-version-after-new-flags
description: >-
  U-HAZ-35. All nodes run 4.2, with its feature flags enabled, and one is then started as 4.1 again. It does not support
  one of the flags, so the others reject it (U-4), and flags cannot be disabled. Even before they are enabled, RabbitMQ
  does not support a downgrade (U-HAZ-34).

rabbitmq: "4.1"
nodes: [rabbit1, rabbit2, rabbit3]

chaos:
  - { at: 2s, upgrade: [rabbit1, rabbit2, rabbit3], to: "4.2", pause: 2s }
  - { at: 30s, rabbitmqctl: enable_feature_flag all, on: rabbit1 }
  - { at: 40s, upgrade: rabbit3, to: "4.1" }
settle: 15s
matrix:
  chaos.1.rabbitmqctl: [enable_feature_flag all, list_feature_flags]

expect:
  hazard:
    id: U-HAZ-35
    rule: U-4
    cells: { chaos.1.rabbitmqctl: enable_feature_flag all }
    shows:
      at: [{ time: end, nodes: { rabbit3: down } }]
  other_damage: any
