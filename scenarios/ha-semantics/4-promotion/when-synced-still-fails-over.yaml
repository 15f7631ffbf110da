# yaml-language-server: $schema=../../scenario.schema.json
name: when-synced-still-fails-over
description: >-
  `ha-promote-on-failure: when-synced` does not delay a failover if one mirror is synchronised, and that mirror
  keeps even a transient queue and its messages.
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2, rabbit3]
policies:
  - { name: ha, pattern: ^orders$, definition: { ha-mode: all, ha-promote-on-failure: when-synced } }
queues:
  - { name: orders, declare_on: rabbit1, durable: false }
workloads:
  - { name: shop, publish: { routing_key: orders, via: rabbit1, messages: 10, start: 1s, confirms: true, persistent: false } }
chaos:
  - { at: 4s, kill: rabbit3, for: 3s }    # its mirror comes back empty
  - { at: 24s, kill: rabbit1 }
settle: 5s
expect:
  lost: 0
  not_recovered: any
  timeline: [{ event: queue_promoted, node: rabbit2, before: 26s }]
