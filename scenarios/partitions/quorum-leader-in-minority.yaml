# yaml-language-server: $schema=../scenario.schema.json
name: quorum-leader-in-minority
description: >-
  A network partition isolates the leader of a quorum queue. It keeps accepting publishes but cannot commit or confirm
  them (QQ-7), and the other two members elect a new leader 5 to 11 s later, long before the net tick times out (QQ-6).
  There is no split-brain and no confirmed message is lost, whatever the partition handling strategy. Publishes in
  flight on the isolated side are never confirmed, even after the network heals: their channel only resends them when it
  learns of a new leader (QQ-12), which it never does (HAZ-77). Ten messages that the new leader assigned to the
  isolated consumer go to another consumer, and also to the original one once its local replica catches up (HAZ-35).
rabbitmq: "3.10"
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 10s
queues:
  - { name: orders, declare_on: rabbit1, arguments: { x-queue-type: quorum } }
workloads:
  - { name: cut-off, publish: { routing_key: orders, via: rabbit1, rate: 50/s, stop: 40s, confirms: true } }
  - { name: majority, publish: { routing_key: orders, via: rabbit2, rate: 50/s, stop: 40s, confirms: true } }
  - { name: house-1, consume: { queue: orders, via: rabbit1, prefetch: 10, processing_time: 2ms } }
  - { name: house-3, consume: { queue: orders, via: rabbit3, prefetch: 10, processing_time: 2ms } }
chaos:
  - { at: 8s, partition: [[rabbit1], [rabbit2, rabbit3]], for: 25s }
settle: 20s

expect:
  messages: { confirmed_lost: 0, duplicated: 10, redelivered: 10 }
  workloads:
    cut-off: { confirmed_lost: 0, unconfirmed_lost: { min: 1000 } }
    majority: { confirmed_lost: 0, unconfirmed_lost: 0 }
  at:
    - { time: 25s, seen_by: rabbit1, queues: { orders: { leader: rabbit1, state: running, online: [rabbit1] } } }
    - { time: end, queues: { orders: { online: [rabbit1, rabbit2, rabbit3] } } }
  timeline:
    - { event: queue_promoted, queue: orders, node: [rabbit2, rabbit3], count: 1, after: 13s, before: 20s }
    - { event: message_duplicated, hazard: HAZ-35, count: 10 }
  not_recovered: any
  ends: partitioned
