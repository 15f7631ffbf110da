# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-08-losing-side-of-an-autoheal-is-wiped
description: >-
  HAZ-8. A network partition isolates the queue leader. With `autoheal`, that node keeps accepting and confirming
  messages. When the network heals, the side with fewer connections loses, restarts and rejoins as an empty mirror
  (PAR-26). With `pause_minority`, both nodes pause before either can confirm anything on its own.
rabbitmq: "3.10"
# Two nodes have only one link. With three, autoheal may decide differently while only some links are restored (PAR-25).
nodes: [rabbit1, rabbit2]
net_ticktime: 4s
cluster_partition_handling: autoheal
policies:
  - { name: ha-all, pattern: "^ha\\.", definition: { ha-mode: all, ha-sync-mode: automatic } }
queues:
  - { name: ha.q, durable: true, declare_on: rabbit1 }

workloads:
  # After the partition is detected, and before it heals.
  - { name: apart, publish: { routing_key: ha.q, via: rabbit1, rate: 50/s, messages: 100, start: 10s, stop: 13s, confirms: true } }
  # These consumers are idle, but the side with more connections wins.
  - { name: idle-2, count: 2, consume: { queue: ha.q, via: rabbit2, ack: never } }

chaos:
  - { at: 2s, partition: [[rabbit1], [rabbit2]], for: 14s }
settle: 20s
matrix:
  cluster_partition_handling: [autoheal, pause_minority]

expect:
  hazard:
    id: HAZ-8
    rule: PAR-26
    outcome: lost
    messages: 100
    confirmed: 100
    cells: { cluster_partition_handling: autoheal }
  other_damage: any
