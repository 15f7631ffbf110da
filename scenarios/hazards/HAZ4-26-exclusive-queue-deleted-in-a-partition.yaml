# yaml-language-server: $schema=../scenario.schema.json
name: HAZ4-26-exclusive-queue-deleted-in-a-partition
description: >-
  HAZ4-26. A dashboard listens to a fanout exchange through an exclusive queue, and its node is partitioned from the
  others. With Khepri before RabbitMQ 4.2, the majority deletes that queue and its binding (V40-6). The node keeps
  running, so the dashboard stays connected and is never cancelled, but it receives nothing after the partition has
  healed. RabbitMQ 4.2 keeps the queue.

rabbitmq: "4.1"
metadata_store: khepri
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 8s
exchanges: [{ name: rates, type: fanout }]

workloads:
  - { name: feed, publish: { exchange: rates, via: rabbit3, rate: 5/s, start: 2s, stop: 90s, confirms: true } }
  - { name: dashboard, consume: { queue: live-rates, via: rabbit3, declare: { exclusive: true }, bind: [{ exchange: rates }] } }

chaos:
  - { at: 5s, partition: [[rabbit3], [rabbit1, rabbit2]], for: 50s }
matrix:
  rabbitmq: ["4.1", "4.2"]

expect:
  hazard:
    id: HAZ4-26
    rule: V40-6
    cells: { rabbitmq: "4.1" }
  timeline:
    - { event: consumer_cancelled, never: true }
  other_damage: any
