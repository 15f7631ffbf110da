name: t22-applications
description: "RPC with a partitioned server, and a chain of services in which one loses its connection."
nodes: [rabbit1, rabbit2]
exchanges:
  - { name: paid, type: fanout, durable: true }
queues:
  - { name: rpc, durable: true, declare_on: rabbit1 }
  - { name: shop.orders, durable: true, declare_on: rabbit1 }
  - { name: shop.products, durable: true, declare_on: rabbit1 }
  - { name: shop.shipments, durable: true, declare_on: rabbit1 }
  - { name: shop.done, durable: true, declare_on: rabbit1 }
bindings:
  - { source: paid, destination: shop.products }
  - { source: paid, destination: shop.shipments }
policies:
  - { name: ha-all, pattern: "^shop", definition: { ha-mode: all, ha-sync-mode: automatic } }
workloads:
  - { name: caller, count: 2, rpc: { role: client, queue: rpc, via: rabbit1, rate: 10/s, messages: 100, start: 1s, timeout: 5s } }
  - { name: one-by-one, rpc: { role: client, queue: rpc, via: rabbit2, messages: 50, start: 1s, timeout: 5s } }
  - { name: first, rpc: { role: server, queue: rpc, via: rabbit1, prefetch: 5, processing_time: 20ms, start: 500ms, reconnect: 2s } }
  - { name: second, rpc: { role: server, queue: rpc, via: rabbit2, prefetch: 5, processing_time: 20ms, start: 700ms } }
  - { name: order, publish: { routing_key: shop.orders, via: rabbit2, rate: 20/s, messages: 300, start: 1s, confirms: true, republish_unconfirmed: true } }
  - { name: payment, service: { queue: shop.orders, via: rabbit2, prefetch: 10, processing_time: 5ms, publish: { exchange: paid, confirms: true } } }
  - { name: product, service: { queue: shop.products, via: rabbit2, prefetch: 10, processing_time: 5ms, publish: { routing_key: shop.done, confirms: true } } }
  - { name: shipment, consume: { queue: shop.shipments, via: rabbit2, prefetch: 10 } }
  - { name: archive, consume: { queue: shop.done, via: rabbit2, prefetch: 10 } }
chaos:
  - { at: 6s, kill_client: first }
  - { at: 5s, kill_client: payment }
settle: 10s
