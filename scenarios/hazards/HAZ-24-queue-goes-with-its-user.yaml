# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-24-queue-goes-with-its-user
description: >-
  HAZ-24. A consumer declares an auto-delete queue and briefly loses its connection. The broker deletes the queue with
  all its messages (BRK-17), and until the consumer is back, publishes are confirmed but unroutable (HAZ-1). Without
  auto-delete, the queue keeps all of them.
rabbitmq: "3.10"
nodes: [rabbit1]

workloads:
  - { name: till, publish: { routing_key: news, rate: 100/s, messages: 500, start: 1s, confirms: true } }
  - name: reader
    consume: { queue: news, prefetch: 1, processing_time: 100ms, reconnect: 1s, declare: { durable: true, auto_delete: true } }

chaos:
  - { at: 4s, kill_client: reader }
settle: 40s
matrix:
  workloads.reader.consume.declare.auto_delete: [true, false]

expect:
  hazard:
    id: HAZ-24
    rule: BRK-17
    outcome: lost
    cells: { workloads.reader.consume.declare.auto_delete: true }
  other_damage: any
