# yaml-language-server: $schema=../scenario.schema.json
name: HAZ4-21-limit-for-all-becomes-one-for-each
description: >-
  HAZ4-21. A worker reads two queues and wants to hold ten messages in all, so it limits its channel (`global`).
  RabbitMQ 4.3 accepts the limit and delivers ten messages from each queue (B4-8). If the configuration permits the old
  feature, the worker gets ten in all.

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
