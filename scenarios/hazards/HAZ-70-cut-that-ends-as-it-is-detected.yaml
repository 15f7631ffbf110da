# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-70-cut-that-ends-as-it-is-detected
description: >-
  HAZ-70. The leader's node is cut off alone, for about as long as the detection takes. The node sees its mirrors go
  down and sends the confirms that waited for them. Then it pauses, or it does not pause because a peer is back when it
  counts (PAR-4, PAR-10). Chance decides whether confirmed messages are lost. Longer cuts are safer.

seeds: 16
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 8s
cluster_partition_handling: pause_minority
policies:
  - { name: ha-all, pattern: "^ha\\.", definition: { ha-mode: all, ha-sync-mode: automatic } }
queues:
  - { name: ha.q, durable: true, declare_on: rabbit1 }

workloads:
  - { name: till, publish: { routing_key: ha.q, via: rabbit1, rate: 50/s, start: 1s, stop: 26s, confirms: true } }
  - { name: kiosk, publish: { routing_key: ha.q, via: rabbit2, rate: 50/s, start: 1s, stop: 26s, confirms: true } }

chaos:
  - { at: 6s, partition: [[rabbit1], [rabbit2, rabbit3]], for: 8s }
settle: 15s
matrix:
  chaos.0.for: [8s, 20s]

expect:
  hazard:
    id: HAZ-70
    outcome: lost
    sometimes: true
    cells: { chaos.0.for: 8s }
