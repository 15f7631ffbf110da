# yaml-language-server: $schema=../scenario.schema.json
name: HAZ4-17-killed-while-it-says-goodbye
description: >-
  HAZ4-17. The last node in a full cluster shutdown tries to mark each classic queue as stopped, which needs quorum, and
  waits 30 s for nodes that are already down (K-34). A service manager with a 10 s timeout kills it first. The broker
  loses nothing, but flags every message as redelivered (C4-6), so an application that treats the flag as proof of a
  duplicate skips them all.

rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: orders, durable: true, declare_on: rabbit1 }

workloads:
  - { name: till, publish: { routing_key: orders, via: rabbit1, rate: 50/s, messages: 100, start: 1s, stop: 4s, confirms: true } }
  - { name: clerk, consume: { queue: orders, via: rabbit1, start: 90s } }

chaos:
  - { at: 5s, rabbitmqctl: stop, on: rabbit3 }
  - { at: 8s, rabbitmqctl: stop, on: rabbit2 }
  - { at: 10s, rabbitmqctl: stop, on: rabbit1 }
  - { at: 20s, kill: rabbit1 }
  - { at: 75s, start: [rabbit1, rabbit2, rabbit3] }
settle: 25s
matrix:
  chaos.3.at: [20s, 70s]

expect:
  hazard:
    id: HAZ4-17
    rule: C4-6
    cells: { chaos.3.at: 20s }
    shows: { messages: { redelivered: 100 } }
  messages: { delivered: 100, confirmed_lost: 0 }
  other_damage: any
