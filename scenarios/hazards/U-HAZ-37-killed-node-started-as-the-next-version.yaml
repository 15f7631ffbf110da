# yaml-language-server: $schema=../scenario.schema.json
name: U-HAZ-37-killed-node-started-as-the-next-version
description: >-
  U-HAZ-37. A node of 3.13 is killed during an upgrade, and is started as 4.2 at once. The node converts its classic
  queues and misses the messages in their journals. A hundred confirmed persistent messages are gone (U-41). If the node
  is first started as 3.13 once more, it has all messages, and keeps them through a clean stop.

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
