# yaml-language-server: $schema=../scenario.schema.json
name: migrate-to-quorum-in-place
description: >-
  Replaces a mirrored queue by a quorum queue of the same name, under traffic. The queue gets an exchange of its own,
  whose alternate exchange collects the messages while the queue is unbound. One on "shop" would collect nothing, because
  "archive" matches the same key. A shovel moves the messages back, so they arrive out of order and from another
  exchange. With dest-queue, they would also have another routing key.
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2, rabbit3]
policies:
  - { name: ha, pattern: "^orders$", apply-to: classic_queues, definition: { ha-mode: all, ha-sync-mode: automatic } }
exchanges:
  - { name: shop, type: direct }
queues:
  - { name: orders }
  - { name: archive }
bindings:
  - { source: shop, destination: orders, routing_key: new }
  - { source: shop, destination: archive, routing_key: new }

workloads:
  - { name: checkout, publish: { exchange: shop, routing_key: new, via: rabbit1, rate: 20/s, start: 1s, stop: 25s, confirms: true } }
  - { name: billing, consume: { queue: orders, via: rabbit2, prefetch: 10, processing_time: 10ms } }
  - { name: archiver, consume: { queue: archive, via: rabbit3, prefetch: 10 } }

chaos:
  - { at: 2s, amqp: { queue.declare: { queue: orders.temp, durable: true, arguments: { x-queue-type: quorum } } } }
  - { at: 3s, amqp: { exchange.declare: { exchange: orders.detour, type: fanout, durable: true } } }
  - { at: 4s, amqp: { queue.bind: { queue: orders.temp, exchange: orders.detour } } }
  - { at: 5s, amqp: { exchange.declare: { exchange: orders.in, type: fanout, durable: true, arguments: { alternate-exchange: orders.detour } } } }
  - { at: 6s, amqp: { queue.bind: { queue: orders, exchange: orders.in } } }
  # A message that reaches a queue by two routes is still delivered once.
  - { at: 7s, amqp: { exchange.bind: { destination: orders.in, source: shop, routing_key: new } } }
  - { at: 8s, amqp: { queue.unbind: { queue: orders, exchange: shop, routing_key: new } } }
  - { at: 9s, amqp: { queue.unbind: { queue: orders, exchange: orders.in } } }
  - { at: 10s, restart_client: billing, downtime: 7s }
  - { at: 11s, rabbitmqctl: delete_queue orders --if-empty }
  - { at: 13s, amqp: { queue.declare: { queue: orders, durable: true, arguments: { x-queue-type: quorum } } } }
  - { at: 14s, amqp: { queue.bind: { queue: orders, exchange: orders.in } } }
  - { at: 15s, amqp: { queue.bind: { queue: orders, exchange: shop, routing_key: new } } }
  - at: 16s
    rabbitmqctl: |
      set_parameter shovel back '{"src-uri":"amqp://","src-queue":"orders.temp","dest-uri":"amqp://","dest-exchange":"orders.in"}'
  - { at: 19s, rabbitmqctl: clear_parameter shovel back }
  - { at: 21s, amqp: { exchange.delete: { exchange: orders.in } } }
  - { at: 22s, amqp: { exchange.delete: { exchange: orders.detour } } }
  - { at: 23s, rabbitmqctl: delete_queue orders.temp }

expect:
  messages: { confirmed_lost: 0, unroutable: 0, duplicated: 0 }
  receives: { billing: new, archiver: new }
  queues:
    orders: { drained: 0 }
