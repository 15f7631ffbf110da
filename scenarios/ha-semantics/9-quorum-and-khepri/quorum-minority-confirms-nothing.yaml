# yaml-language-server: $schema=../../scenario.schema.json
name: quorum-minority-confirms-nothing
description: >-
  Even with `ignore`, a quorum queue has no split-brain: its isolated leader confirms nothing, unlike that of a
  mirrored queue.
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 8s
cluster_partition_handling: ignore
policies:
  - { name: ha, pattern: ^orders$, definition: { ha-mode: all } }
queues:
  - { name: orders, type: quorum, declare_on: rabbit1 }
workloads:
  - { name: shop, publish: { routing_key: orders, via: rabbit1, rate: 2/s, stop: 30s, confirms: true } }
chaos:
  - { at: 4s, partition: [rabbit1], for: 40s }
settle: 20s
matrix:
  queues.orders.type: [quorum, classic]    # the policy only mirrors the classic queue
expect:
  other_damage: any
  when:
    quorum: { availability: { longest_without_confirm: "> 39s" } }
    classic: { availability: { longest_without_confirm: "< 15s" } }    # until it declares its mirrors down
