name: t22-durable-and-persistent
description: "Durable, transient and lazy queues, and persistent and transient messages, across a graceful restart."
nodes: [rabbit1]
queues:
  - { name: durable, durable: true }
  - { name: lazy, durable: true, arguments: { x-queue-mode: lazy } }
  - { name: transient, durable: false }
workloads:
  - { name: durable-persistent, publish: { routing_key: durable, rate: 20/s, messages: 20, start: 1s, confirms: true, persistent: true } }
  - { name: durable-transient, publish: { routing_key: durable, rate: 20/s, messages: 20, start: 1s, confirms: true, persistent: false } }
  - { name: lazy-persistent, publish: { routing_key: lazy, rate: 20/s, messages: 20, start: 1s, confirms: true, persistent: true } }
  - { name: lazy-transient, publish: { routing_key: lazy, rate: 20/s, messages: 20, start: 1s, confirms: true, persistent: false } }
  - { name: transient-persistent, publish: { routing_key: transient, rate: 20/s, messages: 20, start: 1s, confirms: true, persistent: true } }
  - { name: transient-transient, publish: { routing_key: transient, rate: 20/s, messages: 20, start: 1s, confirms: true, persistent: false } }
chaos:
  - { at: 4s, rabbitmqctl: stop, on: rabbit1 }
  - { at: 10s, start: rabbit1 }
settle: 20s
