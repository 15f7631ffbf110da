# yaml-language-server: $schema=../scenario.schema.json
name: single-active-consumer
description: >-
  With `x-single-active-consumer`, one consumer receives all messages in order while the others are on standby (BRK-38).
  When its connection is lost, its unacknowledged messages are redelivered to the next consumer in registration order,
  and when it reconnects, it joins the back of the line. An exclusive consumer is different: while it is subscribed,
  other consumers are refused with 403.
rabbitmq: "3.10"
nodes: [rabbit1, rabbit2]
queues:
  - { name: one-at-a-time, durable: true, arguments: { x-single-active-consumer: true } }
  - { name: mine, durable: true }

workloads:
  - { name: shop, publish: { routing_key: [one-at-a-time, mine], rate: 40/s, messages: 400, start: 2s, confirms: true } }
  - { name: first, consume: { queue: one-at-a-time, via: rabbit1, prefetch: 5, processing_time: 10ms, start: 500ms, reconnect: 1s } }
  - { name: second, consume: { queue: one-at-a-time, via: rabbit2, prefetch: 5, processing_time: 10ms, start: 1s } }
  - { name: owner, consume: { queue: mine, exclusive: true, start: 500ms, stop: 8s } }
  - { name: intruder, consume: { queue: mine, start: 1s, reconnect: 10s } }

chaos:
  - { at: 7s, kill_client: first }
settle: 8s

expect:
  messages: { published: 400, confirmed: 400, confirmed_lost: 0, delivered_out_of_order: 0 }
  workloads:
    # 20 messages/s for 5 s, and none since. The other consumer has the rest.
    first: { delivered: { min: 98, max: 102 } }
    second: { delivered: { min: 98, max: 104 } }
    owner: { delivered: { min: 118, max: 122 } }
    intruder: { delivered: { min: 78, max: 82 } }
  timeline:
    - { event: channel_closed, workload: intruder, code: 403, count: 1, before: 2s }
