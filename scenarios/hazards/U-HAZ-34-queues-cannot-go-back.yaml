# yaml-language-server: $schema=../scenario.schema.json
name: U-HAZ-34-queues-cannot-go-back
description: >-
  U-HAZ-34. All nodes run 4.1, with no new feature flags enabled. Something looks wrong, so they are all rolled back to
  4.0. But the quorum queues have already switched to the 4.1 state machine (U-32). A 4.0 member cannot run it or be
  elected (U-33), so no queue has a leader until a majority runs 4.1 again.

rabbitmq: "4.0"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: orders, declare_on: rabbit1, arguments: { x-queue-type: quorum } }
workloads:
  - { name: till, publish: { routing_key: orders, via: rabbit1, rate: 20/s, messages: 20, confirms: true } }

chaos:
  - { at: 3s, upgrade: [rabbit1, rabbit2, rabbit3], to: "4.1", pause: 3s }
  - { at: 45s, upgrade: [rabbit1, rabbit2, rabbit3], to: "4.0", pause: 3s }
settle: 60s
matrix:
  chaos.1.to: ["4.0", "4.1"]

expect:
  hazard: { id: U-HAZ-34, rule: U-36, outcome: stuck, messages: 20, cells: { chaos.1.to: "4.0" } }
  other_damage: any
