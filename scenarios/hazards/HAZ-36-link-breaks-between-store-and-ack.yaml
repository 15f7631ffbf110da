# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-36-link-breaks-between-store-and-ack
description: >-
  HAZ-36. A shovel in on-confirm mode transfers orders over a WAN link that fails. The destination has stored some
  orders whose confirms were still in transit, so they are never acknowledged at the source, and the shovel republishes
  them when it restarts (BRK-53). An idempotent consumer at the destination processes each only once.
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
  - { name: worker, consume: { queue: orders, via: west1, prefetch: 20, processing_time: 1ms, dedupe: false } }

chaos:
  - { at: 5s, cut: [east1, west1], for: 15s }
settle: 15s
matrix:
  workloads.worker.consume.dedupe: [false, true]

expect:
  messages: { confirmed_lost: 0 }
  hazard:
    id: HAZ-36
    rule: BRK-53
    outcome: duplicated
    cells: { workloads.worker.consume.dedupe: false }
  other_damage: any
