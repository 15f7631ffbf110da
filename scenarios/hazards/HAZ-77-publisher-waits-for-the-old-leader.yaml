# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-77-publisher-waits-for-the-old-leader
description: >-
  HAZ-77. A quorum queue leader is partitioned for 11 s, along with a busy publisher on its node. After 10 s, the
  publisher's channel looks up the leader, finds the old one, and never looks again (QQ-30), so it gets no more confirms
  even after the partition heals. A new connection works, and the publisher's watchdog opens one. The channel recovers
  by itself after a 9 s partition, and since RabbitMQ 4.1 after any partition.

rabbitmq: "4.0"
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 4s
cluster_partition_handling: ignore
queues:
  - { name: orders, declare_on: rabbit1, arguments: { x-queue-type: quorum } }

workloads:
  - { name: shop, publish: { routing_key: orders, via: rabbit1, rate: 40/s, stop: 40s, confirms: true, republish_unconfirmed: true, watchdog: 1h } }
  - { name: office, publish: { routing_key: orders, via: rabbit1, rate: 5/s, start: 20s, stop: 40s, confirms: true } }

chaos:
  - { at: 4s, partition: [[rabbit1], [rabbit2, rabbit3]], for: 11s }
settle: 30s
matrix:
  rabbitmq: ["4.0", "4.1"]
  workloads.shop.publish.watchdog: [1h, 10s]

expect:
  hazard:
    id: HAZ-77
    rule: QQ-30
    cells: { rabbitmq: "4.0", workloads.shop.publish.watchdog: 1h }
  other_damage: any
