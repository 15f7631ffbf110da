# yaml-language-server: $schema=../scenario.schema.json
# Reported by a user: https://github.com/rabbitmq/rabbitmq-server/issues/14485
name: no-limit-is-two-thousand
description: >-
  Three jobs collect the 2500 orders of a day, and acknowledge them when they have the last order. A classic queue
  delivers all orders to a consumer without a prefetch limit. A quorum queue treats "no limit" as 2000 and keeps the
  rest, so that job waits for ever (rabbitmq-server issue 14485). A job that asks for 3000 gets its 2500.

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
