name: t20-watermark-after-restart
description: "Redelivered flags of persistent and transient messages after a restart (BRK-24)."
nodes: [rabbit1, rabbit2]
queues:
  - { name: q, durable: true, declare_on: rabbit1 }
workloads:
  - { name: kept, publish: { routing_key: q, via: rabbit1, rate: 20/s, messages: 40, start: 500ms, confirms: true } }
  - { name: gone, publish: { routing_key: q, via: rabbit1, rate: 20/s, messages: 40, start: 520ms, confirms: true, persistent: false } }
  - { name: taker, consume: { queue: q, via: rabbit2, prefetch: 10, ack: never, start: 14s, stop: 17s } }
  - { name: worker, consume: { queue: q, via: rabbit2, prefetch: 10, start: 19s, stop: 22s } }
chaos:
  - { at: 4s, rabbitmqctl: "stop_app", on: rabbit1 }
  - { at: 8s, rabbitmqctl: "start_app", on: rabbit1 }
settle: 2s
