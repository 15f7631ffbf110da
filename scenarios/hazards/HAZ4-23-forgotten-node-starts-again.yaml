# yaml-language-server: $schema=../scenario.schema.json
name: HAZ4-23-forgotten-node-starts-again
description: >-
  HAZ4-23. A failed node is removed with `forget_cluster_node`, and is later repaired and started. Unaware of its
  removal (K-23), it requests votes from its former peers, gets none, and exits after 5 min without explanation. Its
  service manager restarts it in a loop. A node that was not forgotten boots in seconds.

rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]

chaos:
  - { at: 2s, kill: rabbit3 }
  - { at: 5s, rabbitmqctl: "forget_cluster_node rabbit@rabbit3", on: rabbit1 }
  - { at: 10s, start: rabbit3 }
settle: 310s
matrix:
  chaos.1.rabbitmqctl: ["forget_cluster_node rabbit@rabbit3", cluster_status]

expect:
  hazard:
    id: HAZ4-23
    rule: K-16
    cells: { chaos.1.rabbitmqctl: "forget_cluster_node rabbit@rabbit3" }
    shows:
      at:
        - { time: 300s, nodes: { rabbit3: booting } }
        - { time: end, nodes: { rabbit3: down } }
  other_damage: any
