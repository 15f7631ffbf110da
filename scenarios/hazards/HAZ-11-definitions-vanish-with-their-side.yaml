# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-11-definitions-vanish-with-their-side
description: >-
  HAZ-11. A client declares a queue on the side of a partition that will lose, and the queue confirms messages. Both the
  queue and its messages are lost when that side adopts the other side's metadata (CLU-11, PAR-26). With
  `pause_minority`, the minority disconnects the client before it can declare anything.
rabbitmq: "3.10"
nodes: [rabbit1, rabbit2]
net_ticktime: 4s
cluster_partition_handling: autoheal

workloads:
  - { name: till, publish: { routing_key: orders, via: rabbit1, rate: 50/s, messages: 100, start: 10s, stop: 13s, confirms: true } }
  # More connections than on the other side.
  - { name: others, count: 3, consume: { queue: other, via: rabbit2, declare: { durable: true } } }

chaos:
  - { at: 2s, partition: [[rabbit1], [rabbit2]], for: 14s }
  - { at: 8s, amqp: { queue.declare: { queue: orders, durable: true } }, via: rabbit1 }
settle: 20s
matrix:
  cluster_partition_handling: [autoheal, pause_minority]

expect:
  hazard:
    id: HAZ-11
    rule: PAR-26
    outcome: lost
    messages: 100
    confirmed: 100
    cells: { cluster_partition_handling: autoheal }
  other_damage: any
