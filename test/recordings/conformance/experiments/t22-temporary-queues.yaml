name: t22-temporary-queues
description: "Exclusive, auto-delete, server-named and durable queues after their clients disconnect."
nodes: [rabbit1, rabbit2]
exchanges:
  - { name: prices, type: fanout, durable: true }
workloads:
  - { name: ticker, publish: { exchange: prices, via: rabbit1, rate: 20/s, messages: 200, start: 2s, confirms: true } }
  - { name: exclusive, consume: { queue: screen, via: rabbit2, reconnect: 2s, declare: { exclusive: true }, bind: [{ exchange: prices }] } }
  - { name: automatic, consume: { queue: passing, via: rabbit2, reconnect: 2s, declare: { auto_delete: true }, bind: [{ exchange: prices }] } }
  - { name: permanent, consume: { queue: kept, via: rabbit2, reconnect: 2s, declare: { durable: true }, bind: [{ exchange: prices }] } }
chaos:
  - { at: 3s, amqp: { queue.declare: { queue: screen, passive: true } }, via: rabbit1 }
  - { at: 6s, kill_client: [exclusive, automatic, permanent] }
  - { at: 7s, amqp: { queue.declare: { queue: screen, passive: true } }, via: rabbit1 }
  - { at: 7s, amqp: { queue.declare: { queue: passing, passive: true } }, via: rabbit1 }
  - { at: 7s, amqp: { queue.declare: { queue: kept, passive: true } }, via: rabbit1 }
settle: 8s
