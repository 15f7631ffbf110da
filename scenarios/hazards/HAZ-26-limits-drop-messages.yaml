# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-26-limits-drop-messages
description: >-
  HAZ-26. A queue holds at most fifty messages, and drops its oldest message for each further one (BRK-41). All messages
  were confirmed, and nobody is told of the drops. With a dead-letter exchange the dropped messages wait in another
  queue.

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
