# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-90-new-channel-on-an-isolated-node
description: >-
  HAZ-90. A mirror's node is isolated and promotes its mirror. It tries to reach its peers for several seconds before
  it pauses. A publisher that connects meanwhile gets confirms (PAR-41), and the node discards those messages when it
  resumes.

rabbitmq: "3.13"
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 8s
cluster_partition_handling: pause_minority
policies:
  - { name: ha, pattern: ^invoices$, definition: { ha-mode: all, ha-sync-mode: automatic } }
queues:
  - { name: invoices, declare_on: rabbit1 }

workloads:
  - name: billing
    publish: { routing_key: invoices, via: [rabbit2, rabbit3, rabbit1], rate: 10/s, start: 16s, stop: 30s, confirms: true, republish_unconfirmed: true }

chaos:
  - { at: 4s, partition: [rabbit2], for: 40s }
settle: 20s

expect:
  hazard: { id: HAZ-90, outcome: lost }
  other_damage: any
