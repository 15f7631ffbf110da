# yaml-language-server: $schema=../scenario.schema.json
name: HAZ4-Q-42-late-ack-after-a-cancel
description: >-
  HAZ4-Q-42. A consumer freezes for 10 s, exceeds the consumer timeout and is cancelled. The application ignores the
  cancellation and acknowledges when it resumes. The queue then considers it healthy again (Q4-31), and delivers the
  next order to a consumer tag that the client library has forgotten, so the library closes the connection. Opening a
  new channel after the cancellation avoids this.

rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: orders, declare_on: rabbit1, arguments: { x-queue-type: quorum, x-consumer-timeout: 5000 } }

workloads:
  - { name: till, publish: { routing_key: orders, via: rabbit1, rate: 5/s, messages: 100, start: 1s, confirms: true } }
  - { name: worker, consume: { queue: orders, via: rabbit2, prefetch: 1, processing_time: 100ms, resubscribe: false } }

chaos:
  - { at: 5s, freeze_client: worker, for: 10s }
settle: 20s
matrix:
  workloads.worker.consume.resubscribe: [false, true]

expect:
  hazard:
    id: HAZ4-Q-42
    rule: Q4-31
    cells: { workloads.worker.consume.resubscribe: false }
    shows:
      timeline: [{ event: connection_lost, workload: worker }]
  other_damage: any
