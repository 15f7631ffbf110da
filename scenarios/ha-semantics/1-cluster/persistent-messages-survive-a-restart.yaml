# yaml-language-server: $schema=../../scenario.schema.json
name: persistent-messages-survive-a-restart
description: >-
  If the last replica of a durable queue crashes and restarts, it has every confirmed persistent message, and no
  transient one.
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2]
policies:
  - { name: ha, pattern: ^orders$, definition: { ha-mode: all, ha-sync-mode: automatic } }
queues:
  - { name: orders, declare_on: rabbit1 }
workloads:
  - { name: shop, publish: { routing_key: orders, via: rabbit1, rate: 2/s, stop: 7.2s, confirms: true, persistent: true } }
chaos:
  - { at: 4s, kill: rabbit2 }
  - { at: 7.1s, kill: rabbit1, for: 2s }    # just after a confirm
settle: 20s
matrix:
  workloads.shop.publish.persistent: [true, false]
expect:
  unconfirmed: any
  messages: { confirmed: "> 10" }
  when:
    true: { lost: 0 }
    false: { lost: "> 10" }
