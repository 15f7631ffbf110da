# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-26-limits-drop-messages
description: >-
  HAZ-26. A queue is limited to 50 messages, and drops the oldest for each new one (BRK-41). All of them were
  confirmed, and nobody is notified. With a dead-letter exchange, the dropped messages are kept in another
  queue.
rabbitmq: "3.10"
nodes: [rabbit1]
policies:
  - { name: limit, pattern: "^orders$", definition: { max-length: 50 } }
exchanges:
  - { name: graveyard, type: fanout }
queues:
  - { name: orders }
  - { name: dead }
bindings:
  - { source: graveyard, destination: dead }

workloads:
  - { name: till, publish: { routing_key: orders, rate: 100/s, messages: 80, start: 1s, confirms: true } }

settle: 4s
matrix:
  policies.limit.definition:
    - &bare { max-length: 50 }
    - { max-length: 50, dead-letter-exchange: graveyard }

expect:
  hazard:
    id: HAZ-26
    rule: BRK-41
    cells: { policies.limit.definition: *bare }
    shows:
      messages: { confirmed: 80, dropped_by_limit: 30, drained: 50, dead_lettered: 0 }
  other_damage: any
