# yaml-language-server: $schema=../scenario.schema.json
name: HAZ4-Q-08-slower-than-the-retention
description: >-
  HAZ4-Q-8. A consumer reads 50 events/s from a stream that receives 100 events/s and retains 200 kB.
  After a few seconds, its next event has been deleted, and it skips to the oldest remaining one (S4-15).
  There is no error, only a gap in the offsets. With retention that covers the longest lag, it misses
  nothing.

rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - name: events
    declare_on: rabbit1
    arguments: { x-queue-type: stream, x-max-length-bytes: 200000, x-stream-max-segment-size-bytes: 50000 }

workloads:
  - { name: shop, publish: { routing_key: events, via: rabbit1, rate: 100/s, body: 1kB, start: 1s, stop: 15s, confirms: true } }
  - { name: ledger, consume: { queue: events, via: rabbit3, prefetch: 10, processing_time: 20ms, arguments: { x-stream-offset: first } } }

settle: 20s
matrix:
  queues.events.arguments.x-max-length-bytes: [200000, 20000000]

expect:
  hazard: { id: HAZ4-Q-8, rule: S4-15, outcome: missed, cells: { queues.events.arguments.x-max-length-bytes: 200000 } }
  other_damage: any
