# yaml-language-server: $schema=../../scenario.schema.json
name: quorum-needs-only-a-majority
description: >-
  A quorum queue needs only a majority: a frozen follower delays no confirm, and a frozen leader is replaced
  long before `net_ticktime`.
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 60s
queues:
  - { name: orders, type: quorum, declare_on: rabbit1 }
workloads:
  - { name: shop, publish: { routing_key: orders, via: rabbit2, rate: 2/s, stop: 30s, confirms: true } }
chaos:
  - { at: 10s, freeze: rabbit3, for: 25s }
settle: 10s
matrix:
  chaos.0.freeze: [rabbit3, rabbit1]
expect:
  lost: 0
  when:
    rabbit3: { outage: "< 2s" }
    rabbit1: { outage: "< 15s" }
