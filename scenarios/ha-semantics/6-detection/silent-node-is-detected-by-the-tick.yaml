# yaml-language-server: $schema=../../scenario.schema.json
name: silent-node-is-detected-by-the-tick
description: >-
  A killed node is declared down at once, but one that falls silent only after 1 to 1.25 times `net_ticktime`.
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 8s
policies:
  - { name: ha, pattern: ^orders$, definition: { ha-mode: all } }
queues:
  - { name: orders, declare_on: rabbit1 }
workloads:
  - { name: shop, publish: { routing_key: orders, via: rabbit1, rate: 2/s, stop: 40s, confirms: true } }
chaos:
  - { at: 4s, kill: rabbit2 }
  - { at: 10s, power_off: rabbit3 }
settle: 5s
matrix:
  net_ticktime: [8s, 20s]
expect:
  timeline: [{ event: rabbit_down, peer: rabbit2, before: 5s }]
  when:
    8s: { timeline: [{ event: rabbit_down, peer: rabbit3, after: 17.5s, before: 20.5s }] }
    20s: { timeline: [{ event: rabbit_down, peer: rabbit3, after: 29.5s, before: 35.5s }] }
