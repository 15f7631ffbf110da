# yaml-language-server: $schema=../scenario.schema.json
name: HAZ4-21-limit-for-all-becomes-one-for-each
description: >-
  HAZ4-21. A worker consumes from two queues and sets a global prefetch of 10 to limit its total. RabbitMQ 4.3 accepts
  the limit but delivers 10 messages from each queue (B4-8). If the deprecated feature is permitted in the
  configuration, the worker gets 10 in total.

rabbitmq: "4.3"
nodes: [rabbit1]
config:
  deprecated_features.permit.global_qos: false
queues:
  - { name: orders, durable: true }
  - { name: returns, durable: true }

workloads:
  - { name: till, publish: { routing_key: [orders, returns], rate: 50/s, messages: 100, start: 1s, stop: 5s, confirms: true } }
  - { name: worker, consume: { queue: [orders, returns], global_prefetch: 10, ack: never } }
settle: 5s
matrix:
  config:
    - &denied { deprecated_features.permit.global_qos: false }
    - { deprecated_features.permit.global_qos: true }

expect:
  hazard:
    id: HAZ4-21
    rule: B4-8
    cells: { config: *denied }
    shows: { messages: { delivered: 20 } }
  other_damage: any
