# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-35-suspected-consumers-messages-go-to-others
description: >-
  HAZ-35. The node of a quorum queue consumer is partitioned from the leader's. Once the leader's VM declares that node
  down, the queue redelivers the consumer's messages to others (QQ-20) and ignores its acks (QQ-21). An idempotent
  consumer that checks message IDs processes each only once.
rabbitmq: "3.10"
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 4s
cluster_partition_handling: pause_minority
queues:
  - { name: orders, durable: true, declare_on: rabbit1, arguments: { x-queue-type: quorum } }

workloads:
  - { name: till, publish: { routing_key: orders, via: rabbit1, rate: 100/s, messages: 20, start: 1s, confirms: true } }
  - { name: worker, consume: { queue: orders, via: [rabbit3, rabbit1], prefetch: 20, processing_time: 150ms, dedupe: false } }

chaos:
  - { at: 2s, partition: [[rabbit1, rabbit2], [rabbit3]], for: 8s }
settle: 20s
matrix:
  workloads.worker.consume.dedupe: [false, true]

expect:
  hazard:
    id: HAZ-35
    rule: QQ-20
    outcome: duplicated
    cells: { workloads.worker.consume.dedupe: false }
  other_damage: any
