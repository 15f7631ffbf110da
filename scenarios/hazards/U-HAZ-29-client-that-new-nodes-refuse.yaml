# yaml-language-server: $schema=../scenario.schema.json
name: U-HAZ-29-client-that-new-nodes-refuse
description: >-
  U-HAZ-29. An old Node.js client requests 4,096-byte frames, which 4.0 accepts and 4.2 refuses. It fails
  intermittently once the first node is upgraded, and consistently after the last. Newer versions of the library
  request larger frames.

rabbitmq: "4.0"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: jobs, declare_on: rabbit1, arguments: { x-queue-type: quorum } }
workloads:
  - name: till
    publish: { routing_key: jobs, via: [rabbit1, rabbit2, rabbit3], frame_max: 4096B, rate: 20/s, stop: 45s, confirms: true }

chaos:
  - { at: 2s, upgrade: [rabbit1, rabbit2, rabbit3], to: "4.2", pause: 3s }
settle: 5s
matrix:
  workloads.till.publish.frame_max: [4096B, 8192B]

expect:
  hazard:
    id: U-HAZ-29
    cells: { workloads.till.publish.frame_max: 4096B }
    shows:
      messages: { skipped_while_disconnected: "> 300" }
  other_damage: any
