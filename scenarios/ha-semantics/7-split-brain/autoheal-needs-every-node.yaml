# yaml-language-server: $schema=../../scenario.schema.json
name: autoheal-needs-every-node
description: >-
  `autoheal` does not begin while any node is down, or stopped with `stop_app`, so the split-brain remains.
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 8s
cluster_partition_handling: autoheal
queues:
  - { name: orders, declare_on: rabbit2 }
workloads:
  - { name: warehouse, consume: { queue: orders, via: rabbit2 } }
chaos:
  - { at: 1s, rabbitmqctl: stop, on: rabbit3 }
  - { at: 10s, partition: [rabbit1], for: 40s }
settle: 30s
matrix:
  chaos.0.rabbitmqctl: [list_policies, stop_app, stop]
expect:
  other_damage: any
  when:
    list_policies: { timeline: [{ event: autoheal_winner }] }
    stop_app: { ends: partitioned, timeline: [{ event: autoheal_winner, never: true }] }
    stop: { ends: partitioned, timeline: [{ event: autoheal_winner, never: true }] }
