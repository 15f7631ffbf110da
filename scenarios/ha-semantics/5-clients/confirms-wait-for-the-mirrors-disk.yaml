# yaml-language-server: $schema=../../scenario.schema.json
name: confirms-wait-for-the-mirrors-disk
description: >-
  A persistent message is confirmed only when it is on the mirror's disk too, and if the leader fails meanwhile,
  the promoted mirror confirms it.
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2]
policies:
  - { name: ha, pattern: ^orders$, definition: { ha-mode: all } }
queues:
  - { name: orders, declare_on: rabbit1 }
workloads:
  - name: shop
    publish: { routing_key: orders, via: rabbit2, rate: 10/s, messages: 10, start: 3s, confirms: true, persistent: true }
chaos:
  - { at: 2s, slow_disk: { node: rabbit2, fsync: 3s } }
  - { at: 5s, kill: rabbit1 }
settle: 20s
matrix:
  workloads.shop.publish.persistent: [true, false]
expect:
  other_damage: any
  messages: { confirmed: 10 }
  when:
    true: { availability: { longest_without_confirm: "> 2.5s", confirm_latency_p50: "> 4s" } }
    false: { availability: { longest_without_confirm: "< 1s" } }
