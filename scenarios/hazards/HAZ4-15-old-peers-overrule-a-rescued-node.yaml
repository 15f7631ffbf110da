# yaml-language-server: $schema=../scenario.schema.json
name: HAZ4-15-old-peers-overrule-a-rescued-node
description: >-
  HAZ4-15. After a power failure, only one of three nodes comes back. An operator runs `force_standalone_khepri_boot`,
  and the shop keeps working (K-19). Later, the other two nodes are started with their old data. The metadata stores
  crash when they connect and the older history wins, so the queue and its messages become unreachable. Waiting for a
  second node instead loses nothing.

rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: orders, durable: true, declare_on: rabbit1 }

workloads:
  - { name: till, publish: { routing_key: orders, via: rabbit1, rate: 50/s, messages: 100, start: 1s, confirms: true } }

chaos:
  - { at: 5s, kill: [rabbit1, rabbit2, rabbit3] }
  - { at: 7s, start: rabbit1 }
  - { at: 15s, rabbitmqctl: force_standalone_khepri_boot, on: rabbit1 }
  - { at: 40s, start: [rabbit2, rabbit3] }
settle: 30s
matrix:
  chaos.2.rabbitmqctl: [force_standalone_khepri_boot, force_boot]

expect:
  hazard: { id: HAZ4-15, rule: K-19, outcome: stuck, messages: 100, confirmed: 100, cells: { chaos.2.rabbitmqctl: force_standalone_khepri_boot } }
  messages: { confirmed: 100 }
  other_damage: any
