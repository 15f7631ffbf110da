# yaml-language-server: $schema=../scenario.schema.json
name: U-HAZ-04-one-copy-during-the-upgrade
description: >-
  U-HAZ-4. Mirroring has to be removed before an upgrade to 4.x, which leaves each classic queue with one replica. A
  node then loses its disk before the upgrade is done, and its queue is lost with all its messages (CLU-6). A quorum
  queue stays replicated throughout.

rabbitmq: "3.13"
nodes: [rabbit1, rabbit2, rabbit3]
policies: [{ name: ha, pattern: "^orders", definition: { ha-mode: all, ha-sync-mode: automatic } }]
queues:
  - { name: orders, declare_on: rabbit3 }
workloads:
  - { name: till, publish: { routing_key: orders, via: rabbit2, rate: 100/s, messages: 100, confirms: true } }

chaos:
  - { at: 3s, rabbitmqctl: remove_classic_queue_mirroring_from_policies, on: rabbit1 }
  - { at: 5s, upgrade: rabbit1, to: "4.2" }
  - { at: 15s, wipe_disk: rabbit3 }
settle: 15s
matrix:
  queues.orders.type: [classic, quorum]

expect:
  hazard: { id: U-HAZ-4, outcome: lost, cells: { queues.orders.type: classic } }
  other_damage: any
