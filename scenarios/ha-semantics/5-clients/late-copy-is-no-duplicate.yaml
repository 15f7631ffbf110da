# yaml-language-server: $schema=../../scenario.schema.json
name: late-copy-is-no-duplicate
description: >-
  If a publish reaches a mirror through the leader first, and directly only after that leader has failed, it is
  confirmed and queued once.
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2, rabbit3]
policies:
  - { name: ha, pattern: ^orders$, definition: { ha-mode: nodes, ha-params: [rabbit1, rabbit2] } }
queues:
  - { name: orders, declare_on: rabbit1 }
workloads:
  - { name: shop, publish: { routing_key: orders, via: rabbit3, rate: 2/s, messages: 10, start: 1s, confirms: true } }
chaos:
  - { at: 2.2s, cut: [rabbit2, rabbit3], for: 7s }    # delays the publisher's own copies for the mirror
  - { at: 7s, kill: rabbit1 }
settle: 15s
expect:
  messages: { confirmed: 10, drained_deliveries: 10 }
  timeline: [{ event: queue_promoted, node: rabbit2 }]
