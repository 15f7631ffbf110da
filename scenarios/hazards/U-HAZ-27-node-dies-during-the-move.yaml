# yaml-language-server: $schema=../scenario.schema.json
name: U-HAZ-27-node-dies-during-the-move
description: >-
  U-HAZ-27. A node is killed while the cluster is migrating its metadata to Khepri. The command fails and the flag stays
  disabled (U-28). The cluster continues with Mnesia, and the node rejoins it. With all nodes up, the second attempt
  succeeds.

rabbitmq: "4.2"
metadata_store: mnesia
nodes: [rabbit1, rabbit2, rabbit3]

chaos:
  - { at: 4s, rabbitmqctl: enable_feature_flag khepri_db, on: rabbit1 }
  - { at: 5200ms, kill: rabbit3 }
  - { at: 10s, start: rabbit3 }
settle: 30s
matrix:
  chaos.1.at: [5200ms, 9s]

expect:
  hazard:
    id: U-HAZ-27
    rule: U-28
    cells: { chaos.1.at: 5200ms }
    shows:
      timeline: [{ event: operator, command: enable_feature_flag khepri_db, fails: true }]
  other_damage: any
