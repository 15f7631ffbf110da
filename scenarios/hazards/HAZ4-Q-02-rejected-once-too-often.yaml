# yaml-language-server: $schema=../scenario.schema.json
name: HAZ4-Q-02-rejected-once-too-often
description: >-
  HAZ4-Q-2. A consumer's database is briefly unavailable, and each order fails 25 times before it can be processed. On
  RabbitMQ 4.3, quorum queues have a default delivery limit of 20, so a confirmed message is dropped after its 21st
  delivery, with nothing logged (Q4-28). With a dead-letter exchange, it is kept in another queue. With a higher limit,
  it is eventually processed.

rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
policies:
  - { name: limit, pattern: "^orders$", definition: { max-length: 1000 } }
exchanges:
  - { name: graveyard, type: fanout }
queues:
  - { name: orders, declare_on: rabbit1, arguments: { x-queue-type: quorum } }
  - { name: dead, declare_on: rabbit1, arguments: { x-queue-type: quorum } }
bindings:
  - { source: graveyard, destination: dead }

workloads:
  - { name: till, publish: { routing_key: orders, via: rabbit1, rate: 20/s, messages: 20, start: 1s, confirms: true } }
  - { name: worker, consume: { queue: orders, via: rabbit1, prefetch: 1, processing_time: 1ms, fail_first: 25, requeue: true } }

settle: 10s
matrix:
  policies.limit.definition:
    - &bare { max-length: 1000 }
    - { max-length: 1000, dead-letter-exchange: graveyard }
    - { max-length: 1000, delivery-limit: 100 }

expect:
  hazard:
    id: HAZ4-Q-2
    rule: Q4-28
    cells: { policies.limit.definition: *bare }
    shows:
      messages: { confirmed: 20, delivered: 420, dropped_by_delivery_limit: 20, dead_lettered: 0 }
  other_damage: any
