# yaml-language-server: $schema=../scenario.schema.json
name: priorities
description: >-
  A queue with `x-max-priority` delivers the highest priority first, and the oldest message within a priority
  (BRK-51). A missing priority counts as 0, and higher values are capped at the maximum. Only waiting messages are
  reordered: the early consumer keeps up and sees them in publishing order, while the late one gets a backlog
  sorted by priority (HAZ-44). A length limit drops from the same end, so `short` loses its most important messages
  first.
rabbitmq: "3.10"
nodes: [rabbit1]
queues:
  - { name: waiting, durable: true, arguments: { x-max-priority: 3 } }
  - { name: flowing, durable: true, arguments: { x-max-priority: 3 } }
  - { name: short, durable: true, arguments: { x-max-priority: 3, x-max-length: 20 } }

workloads:
  - { name: a, publish: { routing_key: waiting, rate: 100/s, messages: 60, start: 1s, confirms: true, priority: [0, 1, 2, 3, 9] } }
  - { name: b, publish: { routing_key: flowing, rate: 100/s, messages: 60, start: 1s, confirms: true, priority: [0, 1, 2, 3, 9] } }
  - { name: c, publish: { routing_key: short, rate: 100/s, messages: 40, start: 1s, confirms: true, priority: [3, 0] } }
  - { name: late, consume: { queue: waiting, prefetch: 1, start: 3s } }
  - { name: early, consume: { queue: flowing, prefetch: 1, start: 500ms } }
  - { name: of-short, get: { queue: short, every: 50ms, ack: manual, start: 3s } }
settle: 6s

expect:
  messages: { published: 160, confirmed: 160, confirmed_lost: 0 }
  queues:
    # 12 messages each with priority 3 and 9, then 2, 1 and 0: each group of 12 follows later messages of the previous group.
    waiting: { delivered: 60, delivered_out_of_order: 36 }
    flowing: { delivered: 60, delivered_out_of_order: 0 }
    # Every 21st message pushes out the oldest message with the highest priority, until only the 20 without a priority
    # are left.
    short: { delivered: 20, dropped_by_limit: 20, delivered_out_of_order: 0 }
