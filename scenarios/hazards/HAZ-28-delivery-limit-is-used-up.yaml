# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-28-delivery-limit-is-used-up
description: >-
  HAZ-28. A quorum queue has a delivery limit of 3, and its consumer fails on every message. Each confirmed message is
  dropped after its fourth delivery (QQ-24). With a dead-letter exchange, it is kept in another queue.
rabbitmq: "3.10"
nodes: [rabbit1, rabbit2, rabbit3]
policies:
  - { name: limit, pattern: "^orders$", definition: { delivery-limit: 3 } }
exchanges:
  - { name: graveyard, type: fanout }
queues:
  - { name: orders, durable: true, declare_on: rabbit1, arguments: { x-queue-type: quorum } }
  - { name: dead, durable: true, declare_on: rabbit1 }
bindings:
  - { source: graveyard, destination: dead }

workloads:
  - { name: till, publish: { routing_key: orders, via: rabbit1, rate: 20/s, messages: 20, start: 1s, confirms: true } }
  - { name: worker, consume: { queue: orders, via: rabbit1, prefetch: 1, fail: 100%, requeue: true } }

settle: 5s
matrix:
  policies.limit.definition:
    - &bare { delivery-limit: 3 }
    - { delivery-limit: 3, dead-letter-exchange: graveyard }

expect:
  hazard:
    id: HAZ-28
    rule: QQ-24
    cells: { policies.limit.definition: *bare }
    shows:
      messages: { confirmed: 20, dropped_by_delivery_limit: 20, dead_lettered: 0 }
  other_damage: any
