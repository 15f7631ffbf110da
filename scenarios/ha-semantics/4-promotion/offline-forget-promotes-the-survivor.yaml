# yaml-language-server: $schema=../../scenario.schema.json
name: offline-forget-promotes-the-survivor
description: >-
  If both nodes fail and the leader's never returns, `force_boot` starts the other without the queue, while
  `forget_cluster_node --offline` also gives it every confirmed message.
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2]
policies:
  - { name: ha, pattern: ^orders$, definition: { ha-mode: all } }
queues:
  - { name: orders, declare_on: rabbit1 }
workloads:
  - { name: shop, publish: { routing_key: orders, via: rabbit1, rate: 10/s, stop: 4s, confirms: true } }
chaos:
  - { at: 4s, freeze: [rabbit1, rabbit2] }    # so that neither sees the other fail
  - { at: 5s, kill: [rabbit1, rabbit2] }
  - { at: 6s, rabbitmqctl: force_boot, on: rabbit2 }
  - { at: 20s, start: rabbit2 }
settle: 20s
matrix:
  chaos.2.rabbitmqctl: [force_boot, forget_cluster_node --offline rabbit1]
expect:
  other_damage: any
  timeline: [{ event: node_started, node: rabbit2 }]
  when:
    force_boot: { ends: queue_down }
    forget_cluster_node --offline rabbit1: { lost: 0, at: [{ time: end, queues: { orders: { leader: rabbit2 } } }] }
