# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-92-shovel-uses-up-the-delivery-limit
description: >-
  HAZ-92. The destination of an `on-confirm` shovel is full and rejects publishes. The shovel requeues each rejected
  message at once (BRK-53), until the default delivery limit of its source queue drops it. Without that limit, the
  shovel keeps trying until the destination has room.

rabbitmq: "4.2"
nodes: { store1: { cluster: store }, depot1: { cluster: depot } }
links: [{ between: [store1, depot1], latency: 20ms }]
queues:
  - { name: outbound, cluster: store, type: quorum }
  - { name: picking, cluster: depot, arguments: { x-max-length: 5, x-overflow: reject-publish } }
parameters:
  - component: shovel
    name: to-depot
    cluster: store
    value: { src-uri: "amqp://", src-queue: outbound, dest-uri: "amqp://depot1", dest-queue: picking, ack-mode: on-confirm }

workloads:
  - { name: till, publish: { routing_key: outbound, via: store1, rate: 4/s, messages: 12, start: 1s, confirms: true } }
  - { name: picker, consume: { queue: picking, via: depot1, prefetch: 10, start: 7s } }

matrix:
  queues.outbound.arguments: [{}, { x-delivery-limit: -1 }]

expect:
  hazard:
    id: HAZ-92
    rule: BRK-53
    cells: { queues.outbound.arguments: {} }
    shows:
      messages: { confirmed: 12, dropped_by_delivery_limit: 7 }
  other_damage: any
