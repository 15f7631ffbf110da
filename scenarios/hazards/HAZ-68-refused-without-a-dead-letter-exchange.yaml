# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-68-refused-without-a-dead-letter-exchange
description: >-
  HAZ-68. A consumer rejects a message without requeue, and the queue has no dead-letter exchange, so the message is
  dropped (BRK-31). With a dead-letter exchange, it is kept in another queue for inspection.
rabbitmq: "3.10"
nodes: [rabbit1]
policies:
  - { name: dlx, pattern: "^orders$", definition: { max-length: 1000 } }
exchanges:
  - { name: graveyard, type: fanout }
queues:
  - { name: orders }
  - { name: dead }
bindings:
  - { source: graveyard, destination: dead }

workloads:
  - { name: till, publish: { routing_key: orders, rate: 100/s, messages: 50, start: 1s, confirms: true } }
  - { name: worker, consume: { queue: orders, prefetch: 10, fail: 100%, requeue: false } }

settle: 4s
matrix:
  policies.dlx.definition:
    - &bare { max-length: 1000 }
    - { max-length: 1000, dead-letter-exchange: graveyard }

expect:
  hazard:
    id: HAZ-68
    rule: BRK-31
    cells: { policies.dlx.definition: *bare }
    shows:
      messages: { confirmed: 50, rejected: 50, drained: 0 }
  other_damage: any
