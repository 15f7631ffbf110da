# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-75-former-leader-holds-another-queue
description: >-
  HAZ-75. Two followers of a quorum queue have slow disks, and hold many entries that they have not yet acknowledged.
  The leader is then partitioned for 40 s, and both sides accept orders. When the old leader rejoins, it applies its own
  entries in place of confirmed ones (QQ-29), which goes unnoticed until it leads again. The warehouse never receives
  the orders from the other side. Since RabbitMQ 4.1, a follower checks its entries first.

rabbitmq: "3.10"
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 8s
cluster_partition_handling: ignore
queues:
  - { name: orders, declare_on: rabbit1, arguments: { x-queue-type: quorum } }

workloads:
  - { name: shop, count: 8, publish: { routing_key: orders, via: rabbit1, rate: 10/s, stop: 70s, confirms: true } }
  - { name: office, publish: { routing_key: orders, via: rabbit2, rate: 5/s, start: 2s, stop: 70s, confirms: true } }
  - { name: warehouse, consume: { queue: orders, via: rabbit1, prefetch: 100, start: 75s } }

chaos:
  - { at: 10s, slow_disk: { node: rabbit2, fsync: 8s }, for: 8s }
  - { at: 10s, slow_disk: { node: rabbit3, fsync: 8s }, for: 8s }
  - { at: 15s, partition: [[rabbit2, rabbit3], [rabbit1]], for: 40s }
settle: 60s
matrix:
  rabbitmq: ["3.10", "4.1", "4.3"]

expect:
  hazard:
    id: HAZ-75
    rule: QQ-29
    cells: { rabbitmq: "3.10" }
    shows:
      messages: { confirmed_lost: { min: 50 } }
  other_damage: any
