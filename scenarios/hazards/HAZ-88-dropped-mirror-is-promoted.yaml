# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-88-dropped-mirror-is-promoted
description: >-
  HAZ-88. One direction of one link fails. The leader drops the mirror that it cannot reach, confirms with the other
  one for 7 s, and pauses. In some runs, the dropped mirror then makes the up-to-date one crash and takes over
  (MIR-54), so the messages of those 7 s are lost.

rabbitmq: "3.13"
seed: 10
seeds: 6
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 8s
cluster_partition_handling: pause_minority
policies:
  - { name: ha, pattern: ^invoices$, definition: { ha-mode: all, ha-sync-mode: automatic } }
queues:
  - { name: invoices, declare_on: rabbit1 }

workloads:
  - name: billing
    publish: { routing_key: invoices, via: [rabbit1, rabbit2, rabbit3], rate: 10/s, stop: 30s, confirms: true, republish_unconfirmed: true }
  - { name: ledger, consume: { queue: invoices, via: [rabbit2, rabbit3, rabbit1], prefetch: 10 } }

chaos:
  - { at: 4s, cut_one_way: [rabbit1, rabbit2], for: 24s }
settle: 15s

expect:
  hazard: { id: HAZ-88, outcome: lost, sometimes: true }
  other_damage: any
