# yaml-language-server: $schema=../scenario.schema.json
# Reported by a user: https://github.com/rabbitmq/rabbitmq-server/issues/14485
name: no-limit-is-two-thousand
description: >-
  Three batch jobs each collect a day's 2,500 orders and acknowledge them after the last one. Without a prefetch limit,
  a classic queue delivers all of them. A quorum queue caps an unlimited prefetch at 2,000, so that job waits forever
  (rabbitmq-server issue 14485). A job with a prefetch of 3,000 gets all 2,500.

rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
exchanges: [{ name: day, type: fanout }]
queues:
  - { name: old, type: classic }
  - { name: new, type: quorum }
  - { name: asked, type: quorum }
bindings:
  - { source: day, destination: old }
  - { source: day, destination: new }
  - { source: day, destination: asked }

workloads:
  - { name: shop, publish: { exchange: day, rate: 500/s, messages: 2500, start: 1s, stop: 10s, confirms: true } }
  - { name: from-classic, consume: { queue: old, ack: never } }
  - { name: from-quorum, consume: { queue: new, ack: never } }
  - { name: with-limit, consume: { queue: asked, ack: never, prefetch: 3000 } }
settle: 5s

expect:
  workloads:
    from-classic: { delivered: 2500 }
    from-quorum: { delivered: 2000 }
    with-limit: { delivered: 2500 }
  at: [{ time: before_drain, queues: { new: { messages_unacknowledged: 2000, messages_ready: 500 } } }]
  other_damage: any
