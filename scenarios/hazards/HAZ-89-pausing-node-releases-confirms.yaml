# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-89-pausing-node-releases-confirms
description: >-
  HAZ-89. The leader's node is isolated, withholds its confirms and decides to pause. Its host is busy, so it takes
  seconds to close its connections, and the links return first. It sends the confirms, pauses all the same, and
  discards the confirmed messages when it resumes (PAR-40).

rabbitmq: "3.10"
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 8s
cluster_partition_handling: pause_minority
timings: { app_stop: 8s }
policies:
  - { name: ha, pattern: ^invoices$, definition: { ha-mode: all, ha-sync-mode: automatic } }
queues:
  - { name: invoices, declare_on: rabbit1 }

workloads:
  - name: billing
    publish: { routing_key: invoices, via: [rabbit1, rabbit2, rabbit3], rate: 10/s, stop: 30s, confirms: true, republish_unconfirmed: true }

chaos:
  - { at: 4s, partition: [rabbit1], for: 11s }
settle: 15s

expect:
  hazard: { id: HAZ-89, outcome: lost }
  other_damage: any
