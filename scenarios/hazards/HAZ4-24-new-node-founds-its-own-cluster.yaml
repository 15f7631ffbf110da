# yaml-language-server: $schema=../scenario.schema.json
name: HAZ4-24-new-node-founds-its-own-cluster
description: >-
  HAZ4-24. A third node is added to a cluster, but the firewall is opened 10 min too late. On first boot, the node
  retries peer discovery for 9 min and then forms its own cluster (K-20). The two clusters do not merge when the
  firewall opens, so the node runs but its clients find no queues. With the firewall open, it joins within
  seconds.

rabbitmq: "4.3"
nodes:
  rabbit1: {}
  rabbit2: {}
  rabbit3: { clustered: false, running: false }
config:
  cluster_formation.peer_discovery_backend: classic_config
  cluster_formation.classic_config.nodes.1: rabbit@rabbit1
  cluster_formation.classic_config.nodes.2: rabbit@rabbit2
  cluster_formation.classic_config.nodes.3: rabbit@rabbit3
queues:
  - { name: orders, durable: true, declare_on: rabbit1 }

chaos:
  - { at: 2s, partition: [[rabbit3], [rabbit1, rabbit2]], for: 600s }
  - { at: 5s, start: rabbit3 }
  - { at: 620s, amqp: { queue.declare: { queue: orders, passive: true } }, via: rabbit3 }
settle: 10s
matrix:
  chaos.0.for: [600s, 1s]

expect:
  hazard:
    id: HAZ4-24
    rule: K-20
    cells: { chaos.0.for: 600s }
    shows:
      at: [{ time: end, nodes: { rabbit3: running }, members: { rabbit3: [rabbit3], rabbit1: [rabbit1, rabbit2] } }]
      timeline: [{ event: amqp_reply, code: 404 }]
  any_of:
    - at: [{ time: end, members: { rabbit1: [rabbit1, rabbit2] } }]
    - at: [{ time: end, members: { rabbit1: [rabbit1, rabbit2, rabbit3], rabbit3: [rabbit1, rabbit2, rabbit3] } }]
  other_damage: any
