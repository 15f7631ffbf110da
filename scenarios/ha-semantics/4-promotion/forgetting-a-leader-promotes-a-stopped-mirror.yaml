# yaml-language-server: $schema=../../scenario.schema.json
name: forgetting-a-leader-promotes-a-stopped-mirror
description: >-
  `forget_cluster_node` hands a lost leader's queue to the oldest stopped mirror, without what was published
  after that mirror stopped.
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2, rabbit3, rabbit4]
policies:
  - { name: ha, pattern: ^orders$, definition: { ha-mode: nodes, ha-params: [rabbit1, rabbit3, rabbit4] } }
queues:
  - { name: orders, declare_on: rabbit1 }
workloads:
  - { name: early, publish: { routing_key: orders, via: rabbit1, messages: 10, start: 1s, confirms: true, stop: 3s } }
  - { name: late, publish: { routing_key: orders, via: rabbit1, messages: 5, start: 10s, confirms: true } }
chaos:
  - { at: 3s, rabbitmqctl: stop, on: rabbit3 }    # the older mirror
  - { at: 12s, rabbitmqctl: stop, on: rabbit4 }
  - { at: 20s, kill: rabbit1 }
  - { at: 22s, rabbitmqctl: forget_cluster_node rabbit1, on: rabbit2 }
  - { at: 30s, start: rabbit3 }
settle: 20s
expect:
  lost: 5
  not_recovered: any
  at: [{ time: end, queues: { orders: { leader: rabbit3 } } }]
