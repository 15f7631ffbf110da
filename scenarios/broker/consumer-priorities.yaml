# yaml-language-server: $schema=../scenario.schema.json
name: consumer-priorities
description: >-
  A consumer with a lower x-priority gets messages only while all consumers with a higher priority have a full prefetch
  (BRK-27). `near` can handle 100 messages a second, and takes all of the 50 a second that come before 6 s. Then 200
  come each second, and `far` gets the messages that are too many for `near`.

nodes: [rabbit1, rabbit2]
queues:
  - { name: work, durable: true }

workloads:
  - { name: calm, publish: { routing_key: work, rate: 50/s, start: 2s, stop: 6s, confirms: true } }
  - { name: rush, publish: { routing_key: work, rate: 200/s, start: 6s, stop: 10s, confirms: true } }
  - { name: near, consume: { queue: work, via: rabbit1, prefetch: 2, processing_time: 10ms, start: 1s, arguments: { x-priority: 10 } } }
  - { name: far, consume: { queue: work, via: rabbit2, prefetch: 20, processing_time: 4ms, start: 500ms } }
settle: 8s

expect:
  messages: { confirmed_lost: 0, duplicated: 0 }
  workloads:
    near: { delivered: { min: 560, max: 620 } }
    far: { delivered: { min: 380, max: 440 } }
  at:
    - { time: 5900ms, queues: { work: { messages_ready: 0 } } }
