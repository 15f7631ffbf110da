# yaml-language-server: $schema=../scenario.schema.json
name: HAZ4-Q-21-messages-wait-too-long-in-hand
description: >-
  HAZ4-Q-21. A consumer takes 30 s per order and has prefetched 100. The last ones exceed the 30 min consumer timeout,
  so the queue redelivers them to another consumer (Q4-30) while the first is still working. With a prefetch of 10,
  every order is finished in time.

rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: orders, declare_on: rabbit1, arguments: { x-queue-type: quorum } }

workloads:
  - { name: till, publish: { routing_key: orders, via: rabbit1, rate: 50/s, messages: 100, start: 1s, confirms: true } }
  - { name: worker, consume: { queue: orders, via: rabbit2, prefetch: 100, processing_time: 30s, start: 5s } }

settle: 55m
matrix:
  workloads.worker.consume.prefetch: [100, 10]

expect:
  hazard: { id: HAZ4-Q-21, rule: Q4-30, outcome: duplicated, cells: { workloads.worker.consume.prefetch: 100 } }
  other_damage: any
