# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-76-forgotten-node-boots-in-vain
description: >-
  HAZ-76. A cleanup job removes a node from the cluster while it is down for repair, and the node never finds out
  (CLU-21). When it starts again, its peers do not list it, and every boot fails (CLU-4). A node that was not removed
  boots in seconds.
rabbitmq: "3.10"
nodes: [rabbit1, rabbit2, rabbit3]

chaos:
  - { at: 2s, kill: rabbit3 }
  - { at: 5s, rabbitmqctl: "forget_cluster_node rabbit@rabbit3", on: rabbit1 }
  - { at: 10s, start: rabbit3 }
settle: 20s
matrix:
  chaos.1.rabbitmqctl: ["forget_cluster_node rabbit@rabbit3", cluster_status]

expect:
  hazard:
    id: HAZ-76
    rule: CLU-4
    cells: { chaos.1.rabbitmqctl: "forget_cluster_node rabbit@rabbit3" }
    shows:
      at:
        - { time: end, nodes: { rabbit3: down } }
  other_damage: any
# Reported by a user: https://github.com/helm/charts/issues/4519
