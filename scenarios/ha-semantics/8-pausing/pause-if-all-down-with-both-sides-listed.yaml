# yaml-language-server: $schema=../../scenario.schema.json
name: pause-if-all-down-with-both-sides-listed
description: >-
  If each side has a node that `pause_if_all_down` lists, neither pauses, and `recover` decides whether the
  split-brain ends.
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2]
net_ticktime: 8s
cluster_partition_handling: { pause_if_all_down: { nodes: [rabbit1, rabbit2], recover: autoheal } }
policies:
  - { name: ha, pattern: ^orders$, definition: { ha-mode: all, ha-sync-mode: automatic } }
queues:
  - { name: orders, declare_on: rabbit1 }
workloads:
  - { name: shop, publish: { routing_key: orders, via: rabbit1, messages: 10, start: 1s, confirms: true } }
chaos:
  - { at: 4s, partition: [rabbit1], for: 40s }
settle: 25s
matrix:
  cluster_partition_handling.pause_if_all_down.recover: [autoheal, ignore]
expect:
  timeline: [{ event: node_paused, never: true }]
  when:
    autoheal: { ends: healthy }
    ignore: { ends: partitioned }
