# yaml-language-server: $schema=../scenario.schema.json
name: U-HAZ-03-only-the-last-leader-keeps-its-copy
description: >-
  U-HAZ-3. All nodes of a 3.13 cluster with mirrored queues are stopped and restarted as 4.2, except the one that last
  led the queue. The others have complete replicas, but 4.2 has no mirroring, so each erases its replica on boot
  (MIR-49). A quorum queue only needs any two of its three nodes.

rabbitmq: "3.13"
nodes: [rabbit1, rabbit2, rabbit3]
policies: [{ name: ha, pattern: "^orders", definition: { ha-mode: all, ha-sync-mode: automatic } }]
queues:
  - { name: orders, declare_on: rabbit1 }
workloads:
  - { name: till, publish: { routing_key: orders, via: rabbit1, rate: 100/s, messages: 100, confirms: true } }

chaos:
  - { at: 4s, rabbitmqctl: stop, on: rabbit2 }
  - { at: 7s, rabbitmqctl: stop, on: rabbit3 }
  - { at: 10s, rabbitmqctl: stop, on: rabbit1 }
  - { at: 13s, wipe_disk: rabbit1 }
  - { at: 14s, rabbitmqctl: force_boot, on: rabbit3 }
  - { at: 16s, start: rabbit3, to: "4.2" }
  - { at: 25s, start: rabbit2, to: "4.2" }
settle: 20s
matrix:
  queues.orders.type: [classic, quorum]

expect:
  hazard: { id: U-HAZ-3, outcome: lost, messages: 100, cells: { queues.orders.type: classic } }
  other_damage: any
