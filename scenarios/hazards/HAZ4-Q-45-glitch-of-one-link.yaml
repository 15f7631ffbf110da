# yaml-language-server: $schema=../scenario.schema.json
name: HAZ4-Q-45-glitch-of-one-link
description: >-
  HAZ4-Q-45. The link between a queue's leader and a follower drops traffic for a few seconds. A publisher on the
  follower's node gets no confirms until TCP retransmits, which with exponential backoff is after about 3, 7 and 13 s (NET-8).
  A 3 s glitch therefore stalls confirms for 3 s, a 4 s glitch for 7 s, and an 8 s glitch for 13 s. A publisher on the
  leader's node is unaffected.

rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: orders, declare_on: rabbit1, arguments: { x-queue-type: quorum } }

workloads:
  - { name: till, publish: { routing_key: orders, via: rabbit3, rate: 20/s, start: 1s, stop: 40s, confirms: true } }
  - { name: shop, publish: { routing_key: orders, via: rabbit1, rate: 20/s, start: 1s, stop: 40s, confirms: true } }

chaos:
  - { at: 10s, cut: [rabbit1, rabbit3], for: 8s }
settle: 10s
matrix:
  chaos.0.for: [3s, 4s, 8s]

expect:
  hazard:
    id: HAZ4-Q-45
    cells: { chaos.0.for: 8s }
    shows:
      workloads: { till: { longest_without_confirm: "> 12" }, shop: { longest_without_confirm: "< 1" } }
  other_damage: any
