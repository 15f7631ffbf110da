# yaml-language-server: $schema=../../scenario.schema.json
name: lost-queue-cancels-its-consumers
description: >-
  If a transient queue is lost with its node, its consumers on other nodes are cancelled, but only clients with
  `consumer_cancel_notify` are told.
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2]
queues:
  - { name: orders, declare_on: rabbit1, durable: false }
workloads:
  - { name: modern, consume: { queue: orders, via: rabbit2, resubscribe: false } }
  - { name: legacy, consume: { queue: orders, via: rabbit2, consumer_cancel_notify: false } }
chaos:
  - { at: 4s, kill: rabbit1 }
settle: 5s
expect:
  other_damage: any
  timeline:
    - { event: consumer_cancelled, workload: modern }
    - { event: consumer_cancelled, workload: legacy, never: true }
