# yaml-language-server: $schema=../scenario.schema.json
name: every-node-pauses
description: >-
  A switch fails at minute 10 for 20 min, isolating every node. With `pause_minority`, none has a majority, so all three pause
  (HAZ-52): a total outage in which every host is healthy. An alert that counts responding nodes has no data to evaluate.
rabbitmq: "3.10"
nodes: [rabbit1, rabbit2, rabbit3]
cluster_partition_handling: pause_minority
queues:
  - { name: orders, type: quorum, declare_on: rabbit1 }

workloads:
  - { name: shop, publish: { routing_key: orders, via: [rabbit1, rabbit2, rabbit3], rate: 10/s, stop: 40m, confirms: true } }
  - { name: warehouse, consume: { queue: orders, via: [rabbit1, rabbit2, rabbit3], prefetch: 10, processing_time: 5ms } }

chaos:
  - { at: 10m, partition: [[rabbit1], [rabbit2], [rabbit3]], for: 20m }
settle: 1s

expect:
  at: [{ time: 20m, nodes: { rabbit1: paused, rabbit2: paused, rabbit3: paused } }]
  workloads: { shop: { longest_without_confirm: { min: 1190, max: 1230 } } }
  unconfirmed: any
