# yaml-language-server: $schema=../scenario.schema.json
name: two-nodes-split-brain
description: >-
  Two nodes share a mirrored queue with five messages, and the link between them fails. With `ignore`, each declares the
  other down and keeps serving, so a consumer on each side receives all five messages (MIR-48, HAZ-12). An even split
  has no majority to break the tie.
rabbitmq: "3.10"
nodes: [rabbit1, rabbit2]
net_ticktime: 5s
cluster_partition_handling: ignore
policies:
  - { name: ha-all, pattern: "Queue1", definition: { ha-mode: all } }
queues:
  - { name: Queue1, durable: true, declare_on: rabbit1 }

workloads:
  - { name: sender, publish: { routing_key: Queue1, via: rabbit2, messages: 5, start: 1s, confirms: true } }
  - { name: left, consume: { queue: Queue1, via: rabbit1, start: 16s } }
  - { name: right, consume: { queue: Queue1, via: rabbit2, start: 16s } }

chaos:
  - { at: 5s, partition: [[rabbit1], [rabbit2]], for: 20s }
settle: 10s

expect:
  messages: { published: 5, confirmed: 5, delivered: 10, duplicated: 5, redelivered: 5, confirmed_lost: 0, drained: 0 }
  workloads:
    left: { delivered: 5, redelivered: 0 }
    right: { delivered: 5, redelivered: 5 }
  at:
    - { time: 20s, nodes: { rabbit1: running, rabbit2: running }, partitions: {}, running: { rabbit1: [rabbit1], rabbit2: [rabbit2] } }
    - { time: 20s, seen_by: rabbit1, queues: { Queue1: { master: rabbit1 } } }
    - { time: 20s, seen_by: rabbit2, queues: { Queue1: { master: rabbit2 } } }
    - { time: end, partitions: { rabbit1: [rabbit2], rabbit2: [rabbit1] } }
  timeline:
    - { event: queue_promoted, queue: Queue1, node: rabbit2, synchronised: true, count: 1, after: 9.8s, before: 11.9s }
    - { event: message_duplicated, hazard: HAZ-12, count: 5 }
  other_damage: any
