# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-60-partition-that-never-heals
description: >-
  HAZ-60. Autoheal does not start until every member is reachable (PAR-16). The partition between two nodes heals while
  a third node is down, so the split-brain persists, with separate leaders on each side. Autoheal resolves it once the
  third node is back or forgotten.
rabbitmq: "3.10"
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 4s
cluster_partition_handling: autoheal

chaos:
  - { at: 1s, kill: rabbit3 }
  - { at: 4s, partition: [[rabbit1], [rabbit2]], for: 14s }
  - { at: 20s, kill: rabbit3 }
settle: 30s
matrix:
  chaos.2: [{ at: 20s, kill: rabbit3 }, { at: 20s, start: rabbit3 }]

expect:
  hazard:
    id: HAZ-60
    cells: { chaos.2: { at: 20s, kill: rabbit3 } }
    shows:
      at: [{ time: 48s, partitions: { rabbit1: [rabbit2], rabbit2: [rabbit1] } }]
  other_damage: any
