# yaml-language-server: $schema=../scenario.schema.json
name: U-HAZ-37-killed-node-started-as-the-next-version
description: >-
  U-HAZ-37. A 3.13 node is killed during an upgrade and immediately started as 4.2. Converting its classic queues skips
  the messages in their journals, so 100 confirmed persistent messages are lost (U-41). Starting it as 3.13 first and
  shutting it down gracefully preserves them all.

rabbitmq: "3.13"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: orders, declare_on: rabbit1 }
workloads:
  - { name: till, publish: { routing_key: orders, via: rabbit2, rate: 100/s, messages: 100, confirms: true } }

chaos:
  - { at: 4s, kill: rabbit1 }
  - { at: 5s, start: rabbit1, to: "4.2" }
settle: 10s
matrix:
  chaos.1.to: ["4.2", "3.13"]

expect:
  hazard: { id: U-HAZ-37, rule: U-41, outcome: lost, messages: 100, confirmed: 100, cells: { chaos.1.to: "4.2" } }
  other_damage: any
