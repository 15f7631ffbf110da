# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-30-two-consumers-work-on-one-message
description: >-
  HAZ-30. A consumer's node is partitioned from the leader's. The consumer finishes its messages, but its acks never
  arrive. Once its node is declared down, the leader requeues and redelivers them (MIR-40). An idempotent consumer that
  checks message IDs processes each only once.
rabbitmq: "3.10"
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 4s
cluster_partition_handling: pause_minority
queues:
  - { name: orders, durable: true, declare_on: rabbit1 }

workloads:
  - { name: till, publish: { routing_key: orders, via: rabbit1, rate: 100/s, messages: 20, start: 1s, confirms: true } }
  - { name: worker, consume: { queue: orders, via: [rabbit3, rabbit1], prefetch: 20, processing_time: 150ms, dedupe: false } }

chaos:
  - { at: 2s, partition: [[rabbit1, rabbit2], [rabbit3]], for: 15s }
settle: 20s
matrix:
  workloads.worker.consume.dedupe: [false, true]

expect:
  hazard:
    id: HAZ-30
    outcome: duplicated
    cells: { workloads.worker.consume.dedupe: false }
  other_damage: any
