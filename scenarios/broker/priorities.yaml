# yaml-language-server: $schema=../scenario.schema.json
name: priorities
description: >-
  A queue with x-max-priority delivers the highest priority first, and within one priority the oldest message (BRK-51).
  No priority counts as 0, and a priority above the maximum counts as the maximum. Priorities only order waiting
  messages. The early consumer never leaves a message waiting and sees the order of publishing. The late consumer finds
  a backlog that is sorted by priority (HAZ-44). A length limit drops from the same end, so `short` loses its most
  important messages first.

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
    # Twelve with 3 and twelve with 9, then 2, 1 and 0: each group of twelve comes after later messages of the one before.
    waiting: { delivered: 60, out_of_order: 36 }
    flowing: { delivered: 60, out_of_order: 0 }
    # Each 21st message drops the oldest message of the highest priority. In the end only the twenty messages without a
    # priority are left.
    short: { delivered: 20, dropped_by_limit: 20, out_of_order: 0 }
