# yaml-language-server: $schema=../scenario.schema.json
name: silent-consumer
description: >-
  Two consumers have a prefetch of 1, and one of them never acknowledges. It holds one message that no other consumer
  can get (BRK-30), while the other takes all the rest. When its connection closes, the message is requeued in its
  original position and delivered to the other consumer, flagged as redelivered (BRK-36).
rabbitmq: "3.10"
nodes: [rabbit1]
queues:
  - { name: work, durable: true }

workloads:
  - { name: shop, publish: { routing_key: work, rate: 20/s, messages: 60, start: 1s, confirms: true } }
  - { name: silent, consume: { queue: work, prefetch: 1, ack: never, start: 500ms, reconnect: never } }
  - { name: diligent, consume: { queue: work, prefetch: 1, processing_time: 10ms, start: 600ms } }

chaos:
  - { at: 8s, kill_client: silent }
settle: 4s

expect:
  messages: { published: 60, confirmed: 60, delivered: 61, redelivered: 1, duplicated: 1, confirmed_lost: 0 }
  workloads:
    silent: { delivered: 1, acked: 0 }
    diligent: { delivered: 60, acked: 60 }
  at:
    - { time: 7s, queues: { work: { messages_ready: 0, messages_unacknowledged: 1 } } }
    - { time: 9s, queues: { work: { messages_ready: 0, messages_unacknowledged: 0 } } }
  other_damage: any
