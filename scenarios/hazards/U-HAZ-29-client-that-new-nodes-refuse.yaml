# yaml-language-server: $schema=../scenario.schema.json
name: U-HAZ-29-client-that-new-nodes-refuse
description: >-
  U-HAZ-29. An old Node.js client asks for frames of 4096 bytes. Nodes of 4.0 accept the client, and nodes of 4.2 refuse
  it. After the first node is upgraded, the client fails now and then. After the last node it always fails. A newer
  library asks for larger frames.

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
