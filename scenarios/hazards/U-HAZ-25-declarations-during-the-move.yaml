# yaml-language-server: $schema=../scenario.schema.json
name: U-HAZ-25-declarations-during-the-move
description: >-
  U-HAZ-25. Applications are constantly declaring, binding and deleting queues when `khepri_db` is enabled. Those
  requests block while the tables are read-only (U-26), and the more changes there are, the longer that takes.
  Publishers and consumers are unaffected.

rabbitmq: "4.2"
metadata_store: mnesia
nodes: [rabbit1, rabbit2, rabbit3]
workloads:
  - { name: sessions, count: 10, declare: { via: [rabbit1, rabbit2, rabbit3], rate: 20/s, stop: 12s } }

chaos:
  - { at: 4s, rabbitmqctl: enable_feature_flag khepri_db, on: rabbit1 }
settle: 5s
matrix:
  chaos.0.rabbitmqctl: [enable_feature_flag khepri_db, list_feature_flags]

expect:
  hazard:
    id: U-HAZ-25
    rule: U-26
    cells: { chaos.0.rabbitmqctl: enable_feature_flag khepri_db }
    shows:
      workloads: { sessions: { longest_declaration: "> 0.2" } }
  other_damage: any
