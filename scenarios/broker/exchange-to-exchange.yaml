# yaml-language-server: $schema=../scenario.schema.json
name: exchange-to-exchange
description: >-
  Exchanges can be bound to other exchanges, even in cycles. A message visits each exchange once, and a queue gets one
  copy however many paths lead to it (BRK-5). Exchange `inner` is internal: other exchanges can route to it, but
  publishing to it fails with 403 (BRK-8). Exchange `passing` is auto-delete and disappears with its last outgoing
  binding, after which publishing to it closes the channel.
rabbitmq: "3.10"
nodes: [rabbit1]
exchanges:
  - { name: front, type: topic, durable: true }
  - { name: inner, type: fanout, durable: true, internal: true }
  - { name: passing, type: direct, durable: true, auto_delete: true }
queues:
  - { name: everything, durable: true }
  - { name: orders, durable: true }
bindings:
  - { source: front, destination: inner, destination_type: exchange, routing_key: "order.#" }
  - { source: front, destination: orders, routing_key: "order.*" }
  - { source: inner, destination: front, destination_type: exchange }
  - { source: inner, destination: everything }
  - { source: inner, destination: orders }
  - { source: passing, destination: orders, routing_key: k }

workloads:
  - { name: shop, publish: { exchange: front, routing_key: [order.new, order.new.urgent, invoice.new], rate: 30/s, messages: 90, start: 1s, confirms: true } }
  - { name: direct-to-inner, publish: { exchange: inner, rate: 10/s, messages: 1, start: 1s, confirms: true, reconnect: never } }

chaos:
  - { at: 6s, amqp: { basic.publish: { exchange: passing, routing_key: k } }, via: rabbit1 }
  - { at: 7s, amqp: { queue.unbind: { queue: orders, exchange: passing, routing_key: k } }, via: rabbit1 }
  - { at: 8s, amqp: { basic.publish: { exchange: passing, routing_key: k } }, via: rabbit1 }
settle: 5s

expect:
  queues:
    # order.new and order.new.urgent arrive through inner; the direct binding from front to orders adds no second copy.
    everything: { drained_deliveries: 60 }
    orders: { drained_deliveries: 61 }
  workloads:
    shop: { confirmed: 90, unroutable: 30 }
  timeline:
    - { event: channel_closed, workload: direct-to-inner, code: 403, count: 1 }
    - { event: amqp_reply, method: basic.publish, code: 200, count: 1, after: 6s, before: 7s }
    - { event: amqp_reply, method: basic.publish, code: 404, count: 1, after: 8s }
  other_damage: any
