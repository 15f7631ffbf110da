# yaml-language-server: $schema=../../scenario.schema.json
name: quorum-followers-keep-their-log
description: >-
  Unlike mirrors, the followers of a quorum queue keep even transient messages through a restart and catch up,
  so a later failover neither loses nor repeats any.
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: orders, type: quorum, declare_on: rabbit1 }
workloads:
  - { name: shop, publish: { routing_key: orders, via: rabbit1, rate: 2/s, messages: 20, stop: 12s, confirms: true, persistent: false } }
  - { name: warehouse, consume: { queue: orders, via: rabbit1, stop: 2.2s } }
  - { name: late, publish: { routing_key: orders, via: rabbit2, messages: 5, start: 36s, confirms: true } }
chaos:
  - { at: 4s, kill: rabbit2, for: 3s }
  - { at: 6s, kill: rabbit3, for: 3s }
  - { at: 30s, kill: rabbit1 }
settle: 10s
expect:
  other_damage: any
  lost: 0
  duplicates: 0
  messages: { confirmed: 25 }
  ends: degraded    # only rabbit1 is missing
