# yaml-language-server: $schema=../scenario.schema.json
name: HAZ4-Q-49-limit-of-a-channel
description: >-
  HAZ4-Q-49. An application consumes from three queues on one channel, with a global prefetch of 10. On 4.3, the limit
  applies per consumer (B4-8), so it holds 30 messages. `deprecated_features.permit.global_qos` restores the old
  behaviour, but quorum queues do not support it.

rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
config: { deprecated_features.permit.global_qos: false }
queues:
  - { name: a, declare_on: rabbit1, arguments: { x-queue-type: classic } }
  - { name: b, declare_on: rabbit1, arguments: { x-queue-type: classic } }
  - { name: c, declare_on: rabbit1, arguments: { x-queue-type: classic } }

workloads:
  - { name: shop, publish: { routing_key: [a, b, c], via: rabbit1, rate: 100/s, messages: 90, start: 1s, confirms: true } }
  - { name: worker, consume: { queue: [a, b, c], via: rabbit2, global_prefetch: 10, processing_time: 1s } }

settle: 100s
matrix:
  config.deprecated_features.permit.global_qos: [false, true]

expect:
  hazard:
    id: HAZ4-Q-49
    rule: B4-8
    cells: { config.deprecated_features.permit.global_qos: false }
    shows:
      at: [{ time: 5s, queues: { a: { messages_unacknowledged: 10 }, b: { messages_unacknowledged: 10 }, c: { messages_unacknowledged: 10 } } }]
  other_damage: any
