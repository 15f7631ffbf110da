# yaml-language-server: $schema=../scenario.schema.json
name: HAZ4-Q-26-stream-consumer-begins-anew
description: >-
  HAZ4-Q-26. The node that a stream consumer reads from is killed. The consumer fails over and resubscribes
  with its original offset: with `first` it rereads everything, and with `next` it misses the messages
  published in the meantime (S4-11). A consumer that stores its offset together with its results resumes where
  it left off.

rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: events, declare_on: rabbit1, arguments: { x-queue-type: stream } }

workloads:
  - { name: shop, publish: { routing_key: events, via: rabbit1, rate: 100/s, start: 1s, stop: 15s, confirms: true } }
  - { name: ledger, consume: { queue: events, via: [rabbit3, rabbit2], prefetch: 500, track_offset: false, arguments: { x-stream-offset: first } } }

chaos:
  - { at: 8s, kill: rabbit3 }
settle: 5s
matrix:
  workloads.ledger.consume.track_offset: [false, true]

expect:
  hazard: { id: HAZ4-Q-26, rule: S4-11, outcome: duplicated, cells: { workloads.ledger.consume.track_offset: false } }
  other_damage: any
