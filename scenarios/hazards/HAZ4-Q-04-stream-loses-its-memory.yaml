# yaml-language-server: $schema=../scenario.schema.json
name: HAZ4-Q-04-stream-loses-its-memory
description: >-
  HAZ4-Q-4. A data centre loses power 7 s after the last of 500 orders was confirmed. Streams never wait for an fsync
  (S4-2), so every order that was still in the page cache is lost. A quorum queue only confirms messages that a majority
  has synced to disk, and loses nothing.

rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: orders, declare_on: rabbit1, arguments: { x-queue-type: stream } }

workloads:
  - { name: till, publish: { routing_key: orders, via: rabbit3, rate: 100/s, messages: 500, start: 1s, confirms: true } }

chaos:
  - { at: 12s, power_off: [rabbit1, rabbit2, rabbit3] }
  - { at: 20s, start: [rabbit1, rabbit2, rabbit3] }
settle: 40s
matrix:
  queues.orders.arguments.x-queue-type: [stream, quorum]

expect:
  hazard: { id: HAZ4-Q-4, rule: S4-2, outcome: lost, cells: { queues.orders.arguments.x-queue-type: stream } }
  other_damage: any
