# yaml-language-server: $schema=../scenario.schema.json
name: HAZ4-Q-41-stream-consumer-falls-silent
description: >-
  HAZ4-Q-41. Two nodes lose their connection for a moment. The coordinator runs on the first node. It forgets the
  channels on the second node (S4-8) and restarts the replica there, so a consumer on that node is never told. All
  nodes, the connection and the channel are healthy, but the consumer gets no more messages. A client that reconnects
  after five seconds without a message keeps working.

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
