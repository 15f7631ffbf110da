# yaml-language-server: $schema=../../scenario.schema.json
name: rabbitmq-4-does-not-mirror
description: >-
  RabbitMQ 4 refuses a policy with `ha-mode`, so a classic queue has no mirrors and is down while its node is.
rabbitmq: "4.2"
nodes: [rabbit1, rabbit2]
queues:
  - { name: orders, declare_on: rabbit1 }
workloads:
  - { name: shop, publish: { routing_key: orders, via: rabbit1, messages: 10, start: 8s, confirms: true } }
  - { name: warehouse, consume: { queue: orders, via: rabbit2, start: 14s } }
chaos:
  - { at: 1s, rabbitmqctl: 'set_policy ha ^orders$ ''{"ha-mode":"all"}''' }
  - { at: 11s, kill: rabbit1 }
settle: 7s
expect:
  other_damage: any
  timeline: [{ event: operator, fails: true }]
  ends: queue_down
