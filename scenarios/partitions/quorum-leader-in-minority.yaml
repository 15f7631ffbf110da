# yaml-language-server: $schema=../scenario.schema.json
name: quorum-leader-in-minority
description: >-
  The leader of a quorum queue is cut off alone. It keeps accepting publishes but cannot commit them, so it confirms
  none (QQ-7). The other two members elect a leader 5 to 11 s later, long before the net tick (QQ-6). The queue does not
  fork and loses no confirmed message, whatever the partition strategy. The publishes in flight on the cut-off side get
  no answer, even after the heal. Their channel sends them again only when it hears of a new leader (QQ-12), and it
  never hears (HAZ-77). The new leader assigned ten messages to the cut-off consumer. Another consumer gets them, and
  the cut-off consumer gets them too once its own member has caught up (HAZ-35).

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
