# yaml-language-server: $schema=../scenario.schema.json
name: confirms-stop-after-a-glitch
description: >-
  The connection between two nodes drops briefly at minute 10. A message in flight to a quorum queue leader is lost, and all later ones on
  that channel are stuck behind it (HAZ-50). With 20 orders unconfirmed, the shop stops publishing for 30 min, although every node is up.
rabbitmq: "3.10"
nodes: [rabbit1, rabbit2, rabbit3]
links:
  - { between: all, latency: 20ms }
queues:
  - { name: orders, type: quorum, declare_on: rabbit1 }

workloads:
  - { name: shop, publish: { routing_key: orders, via: rabbit3, rate: 50/s, stop: 40m, confirms: true, max_in_flight: 20 } }
  - { name: warehouse, consume: { queue: orders, via: rabbit1, prefetch: 10, processing_time: 5ms } }

chaos:
  - { at: 600010ms, reset: [rabbit1, rabbit3] }
settle: 1s

expect:
  # 20 orders are unconfirmed, which is the shop's limit.
  workloads: { shop: { published: { min: 30000, max: 30100 }, longest_without_confirm: "> 1790" } }
  at: [{ time: 20m, nodes: { rabbit1: running, rabbit2: running, rabbit3: running } }]
  unconfirmed: any
  not_recovered: any
  ends: partitioned
