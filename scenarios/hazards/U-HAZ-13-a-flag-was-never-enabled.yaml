# yaml-language-server: $schema=../scenario.schema.json
name: U-HAZ-13-a-flag-was-never-enabled
description: >-
  U-HAZ-13. A cluster was upgraded to 3.13 in a hurry, and that version's feature flags were never enabled. The first
  node that is started as 4.2 requires them, and exits immediately (U-2). If the flags are enabled first, it boots.

rabbitmq: "3.13"
nodes: [rabbit1, rabbit2, rabbit3]
feature_flags:
  - quorum_queue
  - implicit_default_bindings
  - virtual_host_metadata
  - maintenance_mode_status
  - user_limits
  - stream_queue
  - classic_mirrored_queue_version
  - feature_flags_v2
  - direct_exchange_routing_v2
  - listener_records_in_ets
  - tracking_records_in_ets
  - classic_queue_type_delivery_support
  - stream_single_active_consumer

chaos:
  - { at: 1s, rabbitmqctl: list_feature_flags, on: rabbit1 }
  - { at: 5s, upgrade: rabbit1, to: "4.2" }
settle: 10s
matrix:
  chaos.0.rabbitmqctl: [list_feature_flags, enable_feature_flag all]

expect:
  hazard:
    id: U-HAZ-13
    rule: U-2
    cells: { chaos.0.rabbitmqctl: list_feature_flags }
    shows:
      at: [{ time: end, nodes: { rabbit1: down } }]
  other_damage: any
