# yaml-language-server: $schema=../scenario.schema.json
name: U-HAZ-05-restart-without-confirms
description: >-
  U-HAZ-5. A node's classic queues are unavailable for a few seconds while it is upgraded. Publishers without confirms
  do not notice, and their messages from that period are dropped (V40-1). With confirms, they would get nacks. A quorum
  queue elects a new leader almost immediately.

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
  other_damage: any
