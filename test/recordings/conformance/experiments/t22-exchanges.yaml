name: t22-exchanges
description: "Circular exchange bindings; internal, auto-delete and alternate exchanges; mandatory and unroutable messages."
nodes: [rabbit1]
exchanges:
  - { name: front, type: topic, durable: true }
  - { name: inner, type: fanout, durable: true, internal: true }
  - { name: passing, type: direct, durable: true, auto_delete: true }
  - { name: orders, type: direct, durable: true, arguments: { alternate-exchange: unknown } }
  - { name: audit, type: topic, durable: true }
  - { name: unknown, type: fanout, durable: true }
queues:
  - { name: everything, durable: true }
  - { name: fewer, durable: true }
  - { name: eu, durable: true }
  - { name: dead-ends, durable: true }
bindings:
  - { source: front, destination: inner, destination_type: exchange, routing_key: "order.#" }
  - { source: front, destination: fewer, routing_key: "order.*" }
  - { source: inner, destination: front, destination_type: exchange }
  - { source: inner, destination: everything }
  - { source: inner, destination: fewer }
  - { source: passing, destination: fewer, routing_key: k }
  - { source: orders, destination: eu, routing_key: eu }
  - { source: unknown, destination: dead-ends }
workloads:
  - { name: shop, publish: { exchange: front, routing_key: [order.new, order.new.urgent, invoice.new], rate: 30/s, messages: 60, start: 1s, confirms: true } }
  - { name: strict, publish: { exchange: front, routing_key: [order.new, invoice.new], rate: 20/s, messages: 20, start: 1s, confirms: true, mandatory: true } }
  - { name: abroad, publish: { exchange: orders, routing_key: [eu, us], rate: 20/s, messages: 40, start: 1s, confirms: true, mandatory: true } }
  - { name: before, publish: { exchange: audit, routing_key: any.thing, rate: 20/s, messages: 20, start: 1s, confirms: true } }
  - { name: after, publish: { exchange: audit, routing_key: any.thing, rate: 20/s, messages: 20, start: 8s, confirms: true } }
chaos:
  - { at: 3s, rabbitmqctl: "set_policy lost-and-found ^audit$ '{\"alternate-exchange\":\"unknown\"}' --apply-to exchanges", on: rabbit1 }
  - { at: 7s, amqp: { basic.publish: { exchange: passing, routing_key: k } }, via: rabbit1 }
  - { at: 8s, amqp: { queue.unbind: { queue: fewer, exchange: passing, routing_key: k } }, via: rabbit1 }
  - { at: 9s, amqp: { basic.publish: { exchange: passing, routing_key: k } }, via: rabbit1 }
  - { at: 9500ms, amqp: { basic.publish: { exchange: front, routing_key: nothing, mandatory: true } }, via: rabbit1 }
settle: 3s
