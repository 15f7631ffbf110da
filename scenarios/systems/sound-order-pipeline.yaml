# yaml-language-server: $schema=../scenario.schema.json
name: sound-order-pipeline
description: >-
  A shop's order pipeline loses the node that leads its queues, and every service still processes every order once.
  It has quorum queues, an outbox, confirms before acknowledgements, and clients that know all nodes. Each service
  passes the order's ID on, so the next one recognises what is sent again.

# storefront ─┬─ payments ─┬─ warehouse ── tracking
#             │            └─ invoices
#             └─ analytics

rabbitmq: "4.2"
nodes: [mq1, mq2, mq3]
exchanges: [{ name: orders, type: topic }]
queues:
  - { name: payments, type: quorum, declare_on: mq1 }
  - { name: analytics, type: quorum, declare_on: mq1 }
  - { name: warehouse, type: quorum, declare_on: mq1 }
  - { name: invoices, type: quorum, declare_on: mq1 }
  - { name: tracking, type: quorum, declare_on: mq1 }
bindings:
  - { source: orders, destination: payments, routing_key: order.placed }
  - { source: orders, destination: analytics, routing_key: order.placed }
  - { source: orders, destination: warehouse, routing_key: order.paid }
  - { source: orders, destination: invoices, routing_key: order.paid }
  - { source: orders, destination: tracking, routing_key: order.packed }

workloads:
  - name: storefront
    publish:
      client: amqplib
      via: [mq1, mq2, mq3]
      exchange: orders
      routing_key: order.placed
      rate: 3/s
      stop: 40s
      confirms: true
      buffer: outbox # an order stays in the shop's database until it is confirmed
  - name: payments
    count: 2
    service:
      client: spring
      via: [mq1, mq2, mq3]
      queue: payments
      prefetch: 10
      processing_time: 200ms
      dedupe: shared # the order's ID is a unique key, so nobody is charged twice
      publish: { exchange: orders, routing_key: order.paid, confirms: true, keep_id: true }
  - name: warehouse
    service:
      client: go
      via: [mq2, mq3, mq1]
      queue: warehouse
      prefetch: 10
      processing_time: 50ms
      dedupe: shared
      publish: { exchange: orders, routing_key: order.packed, confirms: true, keep_id: true }
  - name: tracking
    consume: { client: amqplib, via: [mq3, mq1, mq2], queue: tracking, prefetch: 10, processing_time: 20ms, dedupe: shared }
  - name: invoices
    consume: { client: spring, via: [mq2, mq3, mq1], queue: invoices, prefetch: 10, processing_time: 80ms, dedupe: shared }
  - name: analytics
    consume: { client: pika, via: [mq1, mq2, mq3], queue: analytics, prefetch: 50, processing_time: 5ms, dedupe: shared }

chaos:
  - { at: 12100ms, kill: mq1, for: 15s }

expect:
  duplicates: 0
  processed: "= total"
