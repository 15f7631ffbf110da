# yaml-language-server: $schema=../scenario.schema.json
name: HAZ4-Q-41-stream-consumer-falls-silent
description: >-
  HAZ4-Q-41. Two nodes are briefly disconnected. The stream coordinator, on the first, forgets the channels on the
  second (S4-8) and restarts the replica there without notifying its consumer. All nodes, the connection and the channel
  look healthy, but the consumer receives nothing more. A client that reconnects after 5 s without a delivery keeps
  working.

rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: events, declare_on: rabbit1, arguments: { x-queue-type: stream } }

workloads:
  - { name: shop, publish: { routing_key: events, via: rabbit1, rate: 100/s, start: 1s, stop: 40s, confirms: true } }
  - name: ledger
    consume: { queue: events, via: rabbit3, prefetch: 50, track_offset: true, watchdog: 5m, arguments: { x-stream-offset: first } }

chaos:
  - { at: 8s, reset: [rabbit1, rabbit3] }
settle: 5s
matrix:
  workloads.ledger.consume.watchdog: [5m, 5s]

expect:
  hazard:
    id: HAZ4-Q-41
    cells: { workloads.ledger.consume.watchdog: 5m }
    shows:
      workloads: { ledger: { longest_without_delivery: { min: 30 } } }
  other_damage: any
