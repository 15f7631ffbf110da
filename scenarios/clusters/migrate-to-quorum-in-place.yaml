# yaml-language-server: $schema=../scenario.schema.json
name: migrate-to-quorum-in-place
description: >-
  Replaces a mirrored queue by a quorum queue of the same name, under traffic. While the queue is unbound, an alternate
  exchange collects the messages in a temporary queue. A shovel empties the old queue into that, and a second shovel
  moves everything into the new one. Binding the temporary queue beside the old one would repeat messages (HAZ-100).
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2, rabbit3]
policies:
  - { name: ha, pattern: "^orders$", apply-to: classic_queues, definition: { ha-mode: all, ha-sync-mode: automatic } }
exchanges:
  - { name: shop, type: direct }
  - { name: shop.detour, type: fanout }
queues:
  - { name: orders }
  - { name: orders.temp, type: quorum }
bindings:
  - { source: shop, destination: orders, routing_key: new }
  - { source: shop.detour, destination: orders.temp }

workloads:
  - { name: checkout, publish: { exchange: shop, routing_key: new, via: rabbit1, rate: 20/s, start: 1s, stop: 25s, confirms: true } }
  - { name: billing, consume: { queue: orders, via: rabbit2, prefetch: 10, processing_time: 10ms } }

chaos:
  - at: 4s
    rabbitmqctl: |
      set_policy --apply-to exchanges detour "^shop$" '{"alternate-exchange": "shop.detour"}'
  - { at: 6s, amqp: { queue.unbind: { queue: orders, exchange: shop, routing_key: new } } }
  - at: 7s
    rabbitmqctl: |
      set_parameter shovel out '{"src-uri": "amqp://", "src-queue": "orders", "dest-uri": "amqp://", "dest-queue": "orders.temp"}'
  - { at: 9s, rabbitmqctl: clear_parameter shovel out }
  - { at: 12s, amqp: { queue.delete: { queue: orders, if_empty: true } } }
  - { at: 12100ms, amqp: { queue.declare: { queue: orders, durable: true, arguments: { x-queue-type: quorum } } } }
  - at: 13s
    rabbitmqctl: |
      set_parameter shovel back '{"src-uri": "amqp://", "src-queue": "orders.temp", "dest-uri": "amqp://", "dest-queue": "orders"}'
  - { at: 18s, amqp: { queue.bind: { queue: orders, exchange: shop, routing_key: new } } }
  - { at: 20s, rabbitmqctl: clear_policy detour }

expect:
  messages: { confirmed_lost: 0, unroutable: 0, duplicated: 0 }
  queues:
    orders: { drained: 0 }
    orders.temp: { drained: 0 }
