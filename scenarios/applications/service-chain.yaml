# yaml-language-server: $schema=../scenario.schema.json
name: service-chain
description: >-
  A chain of services propagates trace headers as Spring Cloud Sleuth does, with one trace from end to end and a new
  span per hop. A payment service passes each order through a fanout exchange to the product and shipment services, and
  the leader of all queues is killed halfway through. Every service waits for its output to be confirmed before it
  acknowledges its input, so each trace completes at least once. Some orders may be duplicated as new messages in the
  same trace, because a service that reprocesses a message also republishes it.
rabbitmq: "3.10"
nodes: [rabbit1, rabbit2, rabbit3]
policies:
  - { name: ha-all, pattern: "^shop\\.", definition: { ha-mode: all, ha-sync-mode: automatic } }
exchanges:
  - { name: paid, type: fanout, durable: true }
queues:
  - { name: shop.orders, durable: true, declare_on: rabbit1 }
  - { name: shop.products, durable: true, declare_on: rabbit1 }
  - { name: shop.shipments, durable: true, declare_on: rabbit1 }
  - { name: shop.done, durable: true, declare_on: rabbit1 }
bindings:
  - { source: paid, destination: shop.products }
  - { source: paid, destination: shop.shipments }

workloads:
  - { name: order, publish: { routing_key: shop.orders, via: rabbit2, rate: 50/s, messages: 1500, start: 1s, confirms: true, republish_unconfirmed: true, trace: true } }
  - { name: payment, service: { queue: shop.orders, via: [rabbit1, rabbit2, rabbit3], prefetch: 20, processing_time: 5ms, publish: { exchange: paid, confirms: true } } }
  - { name: product, service: { queue: shop.products, via: rabbit3, prefetch: 20, processing_time: 2ms, publish: { routing_key: shop.done, confirms: true } } }
  - { name: shipment, consume: { queue: shop.shipments, via: rabbit2, prefetch: 20, processing_time: 2ms } }
  - { name: archive, consume: { queue: shop.done, via: rabbit2, prefetch: 20 } }

chaos:
  - { at: 15s, kill: rabbit1 }
settle: 40s

expect:
  messages: { confirmed_lost: 0, unconfirmed_lost: { max: 40 } }
  workloads:
    order: { published: 1500, confirmed: 1500 }
    payment: { traces: 1500, published: ">= 1500", redelivered: { min: 1 } }
    product: { traces: 1500, published: ">= 1500" }
    shipment: { traces: 1500, delivered: ">= 1500" }
    archive: { traces: 1500, delivered: ">= 1500" }
  at:
    - { time: before_drain, queues: { shop.orders: { messages_ready: 0 }, shop.products: { messages_ready: 0 }, shop.shipments: { messages_ready: 0 }, shop.done: { messages_ready: 0 } } }
