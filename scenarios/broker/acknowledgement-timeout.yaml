# yaml-language-server: $schema=../scenario.schema.json
name: acknowledgement-timeout
description: >-
  A consumer that holds a delivery for longer than `consumer_timeout` has its channel closed. The channel checks its
  oldest delivery once a minute (BRK-35), so a 90 s timeout takes effect after 120 s. The unacknowledged messages are
  requeued, and redelivered to the same consumer once it has resubscribed (HAZ-38).
rabbitmq: "3.10"
nodes: [rabbit1]
config: { consumer_timeout: 90000 }
queues:
  - { name: work, durable: true }

workloads:
  - { name: shop, publish: { routing_key: work, rate: 1/s, messages: 3, start: 2s, confirms: true } }
  - { name: stuck, consume: { queue: work, prefetch: 2, ack: never, start: 1s, stop: 150s } }
settle: 5s

expect:
  messages: { published: 3, confirmed: 3, confirmed_lost: 0 }
  workloads:
    stuck: { delivered: 4, acked: 0, redelivered: 2 }
  timeline:
    - { event: channel_closed, workload: stuck, code: 406, count: 1, after: 120s, before: 124s }
    - { event: message_duplicated, hazard: HAZ-38, rule: BRK-35, count: 2 }
  other_damage: any
