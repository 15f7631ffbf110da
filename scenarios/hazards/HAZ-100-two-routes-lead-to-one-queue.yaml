# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-100-two-routes-lead-to-one-queue
description: >-
  HAZ-100. An exchange routes each order to two queues, and a shovel empties one of them into the other. Routing makes
  only one copy for each queue (BRK-5), but the shovel publishes its copy as a new message (BRK-53). An idempotent
  consumer processes each order once.
rabbitmq: "4.2"
nodes: [rabbit1]
queues:
  - { name: orders }
  - { name: orders.temp }
bindings:
  - { source: amq.fanout, destination: orders }
  - { source: amq.fanout, destination: orders.temp }
parameters:
  - component: shovel
    name: back
    value: { src-uri: "amqp://", src-queue: orders.temp, dest-uri: "amqp://", dest-queue: orders }

workloads:
  - { name: checkout, publish: { exchange: amq.fanout, rate: 5/s, start: 1s, stop: 5s, confirms: true } }
  - { name: billing, consume: { queue: orders, prefetch: 10, dedupe: false } }

matrix:
  workloads.billing.consume.dedupe: [false, true]

expect:
  messages: { confirmed_lost: 0 }
  hazard:
    id: HAZ-100
    rule: BRK-53
    outcome: duplicated
    cells: { workloads.billing.consume.dedupe: false }
  other_damage: any
