# yaml-language-server: $schema=../../scenario.schema.json
name: quorum-followers-keep-their-log
description: >-
  Unlike mirrors, the followers of a quorum queue keep their messages through a restart, so a later failover
  loses nothing.
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: orders, type: quorum, declare_on: rabbit1 }
workloads:
  - { name: shop, publish: { routing_key: orders, via: rabbit1, messages: 10, start: 1s, confirms: true } }
chaos:
  - { at: 4s, kill: rabbit2, for: 3s }
  - { at: 6s, kill: rabbit3, for: 3s }
  - { at: 30s, kill: rabbit1 }
settle: 10s
expect:
  not_recovered: any
  lost: 0
  ends: degraded    # only rabbit1 is missing
