# yaml-language-server: $schema=../scenario.schema.json
name: U-HAZ-05-restart-without-confirms
description: >-
  U-HAZ-5. The classic queues of a node are away for some seconds while the node is upgraded. Publishers without
  confirms do not notice, and their messages of that time are dropped (V40-1). With confirms they would hear of each
  refusal. A quorum queue has another leader after a moment.

rabbitmq: "4.1"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: jobs, declare_on: rabbit1 }
workloads:
  - { name: till, publish: { routing_key: jobs, via: rabbit2, rate: 50/s, stop: 15s } }

chaos:
  - { at: 3s, upgrade: rabbit1, to: "4.2" }
settle: 10s
matrix:
  queues.jobs.type: [classic, quorum]

expect:
  hazard:
    id: U-HAZ-5
    cells: { queues.jobs.type: classic }
    shows:
      messages: { unconfirmed_lost: "> 50" }
