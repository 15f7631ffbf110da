# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-82-follower-fills-first
description: >-
  HAZ-82. An exchange fans out to four quorum queues. The publisher's node shares each body among them, but the followers
  hold four copies (MEM-10). They have no clients, yet they raise the memory alarm that blocks the publisher on rabbit1.
  With 4 GiB, the WAL fits on every node.

rabbitmq: "4.2"
nodes: [rabbit1, rabbit2, rabbit3]
exchanges:
  - { name: uploads, type: fanout }
queues:
  - { name: index, type: quorum, declare_on: rabbit1 }
  - { name: preview, type: quorum, declare_on: rabbit1 }
  - { name: backup, type: quorum, declare_on: rabbit1 }
  - { name: audit, type: quorum, declare_on: rabbit1 }
bindings:
  - { source: uploads, destination: index }
  - { source: uploads, destination: preview }
  - { source: uploads, destination: backup }
  - { source: uploads, destination: audit }

workloads:
  - { name: portal, publish: { exchange: uploads, via: rabbit1, body: 2MB, rate: 3/s, messages: 90, confirms: true } }

settle: 50s
matrix:
  memory: [512MiB, 4GiB]

expect:
  hazard:
    id: HAZ-82
    rule: MEM-10
    cells: { memory: 512MiB }
    shows:
      messages: { confirmed: { max: 80 } }
  other_damage: any
