# yaml-language-server: $schema=../scenario.schema.json
name: HAZ4-14-forgotten-in-vain
description: >-
  HAZ4-14. The metadata store leader is partitioned. An operator on that node sees that rabbit3 is not running, and runs
  `forget_cluster_node`. After a minute, the command reports success and rabbit3 is no longer listed. But the change
  never reached a majority (K-24), so rabbit3 is still a member when the partition heals.

rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 5s

chaos:
  - { at: 2s, partition: [[rabbit1], [rabbit2, rabbit3]], for: 110s }
  - { at: 20s, rabbitmqctl: "forget_cluster_node rabbit@rabbit3", on: rabbit1 }
settle: 20s

expect:
  hazard:
    id: HAZ4-14
    rule: K-24
    shows:
      timeline: [{ event: operator, exit: 0 }]
      at:
        - { time: 100s, members: { rabbit1: [rabbit1, rabbit2] } }
        - { time: end, members: { rabbit1: [rabbit1, rabbit2, rabbit3] } }
  other_damage: any
