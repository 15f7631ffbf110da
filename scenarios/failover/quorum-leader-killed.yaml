# yaml-language-server: $schema=../scenario.schema.json
name: quorum-leader-killed
description: >-
  The node that leads a quorum queue is killed under load. The followers see the connection close, wait 101 to 600 ms,
  and elect a new leader (QQ-5). Channels then resend their pending commands, whose sequence numbers prevent
  duplicates (QQ-11, QQ-12). Consumers keep their messages, which are not even flagged as redelivered (QQ-19). Compare
  kill.yaml.
rabbitmq: "3.10"
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 8s
queues:
  - { name: orders, declare_on: rabbit1, arguments: { x-queue-type: quorum } }
workloads:
  - { name: shop, publish: { routing_key: orders, via: rabbit2, rate: 100/s, stop: 20s, confirms: true } }
  - { name: warehouse, consume: { queue: orders, via: rabbit3, prefetch: 20, processing_time: 5ms } }
chaos:
  - { at: 8s, kill: rabbit1 }
  - { at: 12s, start: rabbit1 }
settle: 10s

expect:
  messages: { confirmed_lost: 0, unconfirmed_lost: 0, duplicated: 0, redelivered: 0, delivered_out_of_order: 0 }
  availability: { longest_without_confirm: { max: 1.2 } }
  at:
    - { time: 10s, queues: { orders: { leader: [rabbit2, rabbit3], online: [rabbit2, rabbit3] } } }
    - { time: end, queues: { orders: { state: running, online: [rabbit1, rabbit2, rabbit3] } } }
  timeline:
    - { event: queue_promoted, queue: orders, node: [rabbit2, rabbit3], count: 1, after: 8.1s, before: 9s }
