# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-67-link-acks-before-it-is-safe
description: >-
  HAZ-67. A shovel transfers orders over a WAN link that fails temporarily. In on-publish mode, it acknowledges an order
  as soon as it has written it to the socket; in no-ack mode, the source drops the order on delivery. Either way, orders
  are sent into a dead connection until heartbeats detect the failure (BRK-53). In on-confirm mode, the source keeps
  each order until the destination has confirmed it.
rabbitmq: "3.10"
nodes:
  east1: { cluster: east }
  west1: { cluster: west }
links:
  - { between: [east1, west1], latency: 40ms }
queues:
  - { name: orders, cluster: [east, west] }
parameters:
  - component: shovel
    name: to-west
    value: { src-uri: "amqp://", src-queue: orders, dest-uri: "amqp://west1?heartbeat=2", dest-queue: orders, ack-mode: on-confirm }

workloads:
  - { name: till, publish: { routing_key: orders, via: east1, rate: 100/s, start: 1s, stop: 12s, confirms: true } }
  - { name: worker, consume: { queue: orders, via: west1, prefetch: 20, processing_time: 1ms } }

chaos:
  - { at: 5s, cut: [east1, west1], for: 15s }
settle: 15s
matrix:
  parameters.to-west.value.ack-mode: [on-publish, no-ack, on-confirm]

expect:
  hazard:
    id: HAZ-67
    rule: BRK-53
    outcome: lost
    cells: [{ parameters.to-west.value.ack-mode: on-publish }, { parameters.to-west.value.ack-mode: no-ack }]
  other_damage: any
