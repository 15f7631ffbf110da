# yaml-language-server: $schema=../../scenario.schema.json
name: silent-node-is-detected-by-the-tick
description: >-
  A killed node is declared down at once, but one that freezes or loses power only after 1 to 1.25 times
  `net_ticktime`.
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2, rabbit3, rabbit4]
net_ticktime: 8s
policies:
  - { name: ha, pattern: ^orders$, definition: { ha-mode: all } }
queues:
  - { name: orders, declare_on: rabbit1 }
workloads:
  - { name: shop, publish: { routing_key: orders, via: rabbit1, rate: 2/s, stop: 70s, confirms: true } }
chaos:
  - { at: 4s, kill: rabbit2 }
  - { at: 10s, freeze: rabbit4 }
  - { at: 37s, kill: rabbit4 }
  - { at: 40s, power_off: rabbit3 }
settle: 5s
matrix:
  net_ticktime: [8s, 20s]
expect:
  timeline: [{ event: rabbit_down, peer: rabbit2, before: 5s }]
  when:
    8s:
      timeline:
        - { event: rabbit_down, peer: rabbit4, after: 17.5s, before: 20.5s }
        - { event: rabbit_down, peer: rabbit3, after: 47.5s, before: 50.5s }
    20s:
      timeline:
        - { event: rabbit_down, peer: rabbit4, after: 29.5s, before: 35.5s }
        - { event: rabbit_down, peer: rabbit3, after: 59.5s, before: 65.5s }
