# yaml-language-server: $schema=../../scenario.schema.json
name: lost-queue-cancels-its-consumers
description: >-
  Consumers on other nodes wait for a durable queue whose node restarts, but those of a transient queue are
  cancelled, and only clients with `consumer_cancel_notify` are told.
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2]
queues:
  - { name: orders, declare_on: rabbit1, durable: false }
  - { name: invoices, declare_on: rabbit1 }
workloads:
  - { name: modern, consume: { queue: orders, via: rabbit2, resubscribe: false, stop: 7s } }
  - { name: legacy, consume: { queue: orders, via: rabbit2, consumer_cancel_notify: false, stop: 7s } }
  - { name: billing, consume: { queue: invoices, via: rabbit2, resubscribe: false } }
  - { name: shop, publish: { routing_key: invoices, via: rabbit2, messages: 10, start: 24s, confirms: true } }
chaos:
  - { at: 4s, kill: rabbit1, for: 3s }
settle: 20s
expect:
  other_damage: any
  workloads: { billing: { delivered: 10 } }
  timeline:
    - { event: consumer_cancelled, workload: modern }
    - { event: consumer_cancelled, workload: [legacy, billing], never: true }
