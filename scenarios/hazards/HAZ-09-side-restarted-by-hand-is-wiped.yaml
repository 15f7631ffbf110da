# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-09-side-restarted-by-hand-is-wiped
description: >-
  HAZ-9. With `ignore`, a split-brain outlasts the partition: there are two leaders, each with its own messages, until
  an operator restarts one side. That discards everything that this side confirmed on its own (CLU-11), so the choice of
  side determines which messages are lost. With `pause_minority`, there is no split-brain.
rabbitmq: "3.10"
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 4s
cluster_partition_handling: ignore
policies:
  - { name: ha-all, pattern: "^ha\\.", definition: { ha-mode: all, ha-sync-mode: automatic } }
queues:
  - { name: ha.q, durable: true, declare_on: rabbit1 }

workloads:
  - { name: apart, publish: { routing_key: ha.q, via: rabbit1, rate: 50/s, messages: 100, start: 10s, stop: 13s, confirms: true } }

chaos:
  - { at: 2s, partition: [[rabbit1], [rabbit2, rabbit3]], for: 14s }
  - { at: 20s, rabbitmqctl: "stop_app", on: rabbit1 }
  - { at: 24s, rabbitmqctl: "start_app", on: rabbit1 }
settle: 15s
matrix:
  cluster_partition_handling: [ignore, pause_minority]

expect:
  hazard:
    id: HAZ-9
    rule: CLU-11
    outcome: lost
    messages: 100
    confirmed: 100
    cells: { cluster_partition_handling: ignore }
  other_damage: any
