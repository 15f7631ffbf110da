# yaml-language-server: $schema=../scenario.schema.json
name: U-HAZ-15-mirrors-keep-the-new-node-out
description: >-
  U-HAZ-15. A 3.13 cluster has mirrored queues, and its first node is started as 4.2. The other nodes refuse to disable
  mirroring while a policy uses it, so the new node exits (U-7), and it can no longer start as 3.13 either (U-12). If
  mirroring is removed from the policies first, it boots.

rabbitmq: "3.13"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: orders, declare_on: rabbit2 }
policies:
  - { name: ha, pattern: "^orders$", definition: { ha-mode: all, ha-sync-mode: automatic } }

chaos:
  - { at: 1s, rabbitmqctl: list_policies, on: rabbit2 }
  - { at: 5s, upgrade: rabbit1, to: "4.2" }
settle: 10s
matrix:
  chaos.0.rabbitmqctl: [list_policies, remove_classic_queue_mirroring_from_policies]

expect:
  hazard:
    id: U-HAZ-15
    rule: U-7
    cells: { chaos.0.rabbitmqctl: list_policies }
    shows:
      at: [{ time: end, nodes: { rabbit1: down } }]
  other_damage: any
