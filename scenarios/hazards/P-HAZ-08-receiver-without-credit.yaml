# yaml-language-server: $schema=../scenario.schema.json
name: P-HAZ-08-receiver-without-credit
description: >-
  P-HAZ-8. On 3.13, a mirror takes over from a killed leader. An AMQP 1.0 receiver on another node stays attached, but
  its link has lost its credit, and it never gets another message. A quorum queue keeps the credit.

rabbitmq: "3.13"
nodes: [rabbit1, rabbit2, rabbit3]
policies:
  - { name: mirror, pattern: "^orders$", definition: { ha-mode: all, ha-sync-mode: automatic } }
queues:
  - { name: orders, type: classic, declare_on: rabbit1 }
workloads:
  - name: shop
    publish: { protocol: amqp10, address: /amq/queue/orders, via: [rabbit2], rate: 5/s, start: 2s, stop: 60s }
  - name: warehouse
    consume: { protocol: amqp10, address: /amq/queue/orders, credit: 10, via: [rabbit3] }
chaos:
  - { at: 10100ms, kill: rabbit1, for: 10s }

matrix:
  queues.orders.type: [classic, quorum]

expect:
  hazard: { id: P-HAZ-8, rule: A1-16, shows: { outage: "> 30s" }, cells: { queues.orders.type: classic } }
  other_damage: any
