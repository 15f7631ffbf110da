# yaml-language-server: $schema=../../scenario.schema.json
name: quorum-followers-keep-their-log
description: >-
  Unlike mirrors, the followers of a quorum queue keep even transient messages through a restart and catch up,
  so a later failover neither loses nor repeats any.
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: orders, type: quorum, declare_on: rabbit1 }    # idle during the restarts
  - { name: invoices, type: quorum, declare_on: rabbit1 }
workloads:
  - { name: shop, publish: { routing_key: orders, messages: 10, start: 1s, stop: 3s, confirms: true, persistent: false } }
  - { name: billing, publish: { routing_key: invoices, rate: 2/s, messages: 20, stop: 12s, confirms: true } }
  - { name: ledger, consume: { queue: invoices, stop: 2.2s } }
  - { name: late, publish: { routing_key: [orders, invoices], via: rabbit2, messages: 6, start: 48s, confirms: true } }
chaos:
  - { at: 4s, kill: rabbit2, for: 3s }
  - { at: 22s, kill: rabbit3, for: 3s }
  - { at: 42s, kill: rabbit1 }
settle: 10s
expect:
  other_damage: any
  lost: 0
  duplicates: 0
  messages: { confirmed: 36 }
  ends: degraded    # only rabbit1 is missing
