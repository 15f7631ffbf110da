# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-70-cut-that-ends-as-it-is-detected
description: >-
  HAZ-70. The leader's node is isolated for about as long as it takes to detect a partition. It sees its mirrors go down
  and sends the confirms that were waiting for them. Then it either pauses, or keeps running because a peer is back by
  the time it counts (PAR-4, PAR-10). Whether confirmed messages are lost depends on timing. Longer partitions are safer.
rabbitmq: "3.10"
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
  other_damage: any
