# yaml-language-server: $schema=../scenario.schema.json
name: HAZ4-20-import-stops-half-way
description: >-
  HAZ4-20. A shop moves to RabbitMQ 4.3 and imports the definitions of its old cluster. They include a mirroring
  policy, which 4.3 rejects (C4-22), so the import aborts after creating the exchange but before any queue or binding.
  Every order is then confirmed but unroutable. An export with quorum queues instead of that policy imports
  completely.

rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]

workloads:
  - { name: shop, publish: { exchange: shop, routing_key: order.new, via: rabbit2, rate: 20/s, messages: 100, start: 5s, confirms: true } }

chaos:
  - { at: 2s, rabbitmqctl: import_definitions definitions/shop-with-mirrors.json, on: rabbit1 }
settle: 10s
matrix:
  chaos.0.rabbitmqctl:
    - &mirrors import_definitions definitions/shop-with-mirrors.json
    - import_definitions definitions/shop-with-quorum-queues.json

expect:
  hazard: { id: HAZ4-20, rule: C4-22, outcome: lost, messages: 100, confirmed: 100, cells: { chaos.0.rabbitmqctl: *mirrors } }
  other_damage: any
