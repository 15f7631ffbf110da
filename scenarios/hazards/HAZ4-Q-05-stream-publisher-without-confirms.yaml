# yaml-language-server: $schema=../scenario.schema.json
name: HAZ4-Q-05-stream-publisher-without-confirms
description: >-
  HAZ4-Q-5. Events are published to a stream without confirms, and the writer's node is killed. The stream has no writer
  for a third of a second, and events published in that time are lost (S4-3). With confirms, the channel resends
  unconfirmed events to the next writer, without losses or duplicates.

rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: events, declare_on: rabbit1, arguments: { x-queue-type: stream } }

workloads:
  - { name: shop, publish: { routing_key: events, via: rabbit2, rate: 100/s, start: 1s, stop: 15s, confirms: false } }
  - { name: ledger, consume: { queue: events, via: rabbit3, prefetch: 50, arguments: { x-stream-offset: first } } }

chaos:
  - { at: 8s, kill: rabbit1 }
settle: 5s
matrix:
  workloads.shop.publish.confirms: [false, true]

expect:
  hazard: { id: HAZ4-Q-5, rule: S4-3, outcome: lost, cells: { workloads.shop.publish.confirms: false } }
  other_damage: any
