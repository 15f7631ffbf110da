# yaml-language-server: $schema=../../scenario.schema.json
name: rabbitmq-4-does-not-mirror
description: >-
  From RabbitMQ 4.0, an `ha-mode` policy creates no mirrors, so a classic queue is down while its node is.
rabbitmq: "4.2"
nodes: [rabbit1, rabbit2]
policies:
  - { name: ha, pattern: ^orders$, definition: { ha-mode: all } }
queues:
  - { name: orders, declare_on: rabbit1 }
workloads:
  - { name: shop, publish: { routing_key: orders, via: rabbit1, messages: 10, start: 1s, confirms: true } }
  - { name: warehouse, consume: { queue: orders, via: rabbit2, start: 8s } }
chaos:
  - { at: 4s, kill: rabbit1 }
settle: 10s
expect:
  other_damage: any
  processed: 0
  ends: queue_down
