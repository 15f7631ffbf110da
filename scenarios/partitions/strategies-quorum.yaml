# yaml-language-server: $schema=../scenario.schema.json
name: strategies-quorum
description: >-
  Which partition handling strategy suits a quorum queue with Mnesia: ignore, pause_minority or autoheal? Each meets the
  nine faults of strategies-mirrored. No confirmed message is lost, but with every strategy, some fault leaves the
  cluster partitioned. The outcomes depend on timing, so run several seeds.

rabbitmq: "3.13"
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 10s
queues:
  - { name: orders, type: quorum, declare_on: rabbit1 }
workloads:
  - name: shop
    publish: { routing_key: orders, via: [rabbit1, rabbit2, rabbit3], rate: 5/s, stop: 55s, heartbeat: 10s,
               confirms: true, republish_unconfirmed: true }
  - name: warehouse
    consume: { queue: orders, via: [rabbit2, rabbit3, rabbit1], prefetch: 10, heartbeat: 10s }
chaos:
  - { at: 5100ms, partition: [rabbit1], for: 30s }
settle: 20s

matrix:
  chaos.0:
    - { at: 5100ms, partition: [rabbit1], for: 30s }
    - { at: 5100ms, partition: [rabbit1], for: 12s }
    - { at: 5100ms, partition: [rabbit1], for: 4s }
    - { at: 5100ms, partition: [rabbit1], for: 15s, every: 20s, repeat: 2 }
    - { at: 5100ms, cut: [rabbit1, rabbit2], for: 30s }
    - { at: 5100ms, cut_one_way: [rabbit1, rabbit2], for: 30s }
    - { at: 5100ms, reset: [rabbit1, rabbit2] }
    - { at: 5100ms, freeze: rabbit1, for: 25s }
    - { at: 5100ms, freeze: rabbit3, for: 25s }
  cluster_partition_handling: [ignore, pause_minority, autoheal]

expect:
  lost: 0
  messages: { confirmed: { min: 200 } }
  ends: [partitioned, healthy]
