# yaml-language-server: $schema=../../scenario.schema.json
name: persistent-messages-survive-a-restart
description: >-
  If the last replica of a durable queue restarts, only its persistent messages survive, although all were
  confirmed.
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2]
policies:
  - { name: ha, pattern: ^orders$, definition: { ha-mode: all, ha-sync-mode: automatic } }
queues:
  - { name: orders, declare_on: rabbit1 }
workloads:
  - { name: shop, publish: { routing_key: orders, via: rabbit1, messages: 10, start: 1s, confirms: true, persistent: true } }
chaos:
  - { at: 4s, kill: rabbit2 }
  - { at: 7s, kill: rabbit1, for: 2s }
settle: 20s
matrix:
  workloads.shop.publish.persistent: [true, false]
expect:
  messages: { confirmed: 10 }
  when:
    true: { lost: 0 }
    false: { lost: 10 }
