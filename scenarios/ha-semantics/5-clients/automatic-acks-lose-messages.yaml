# yaml-language-server: $schema=../../scenario.schema.json
name: automatic-acks-lose-messages
description: >-
  With automatic acknowledgements, messages on their way to a consumer are lost when its node fails, even if the
  queue survives.
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2]
net_ticktime: 10s
policies:
  - { name: ha, pattern: ^orders$, definition: { ha-mode: all } }
queues:
  - { name: orders, declare_on: rabbit1 }
workloads:
  - { name: warehouse, consume: { queue: orders, via: rabbit2, ack: auto } }
  - { name: shop, publish: { routing_key: orders, via: rabbit1, rate: 2/s, stop: 10s, confirms: true } }
chaos:
  - { at: 4s, power_off: rabbit2 }
settle: 20s
matrix:
  workloads.warehouse.consume.ack: [auto, manual]
expect:
  other_damage: any
  when:
    auto: { lost: ">= 10" }
    manual: { lost: 0, messages: { drained_deliveries: ">= 10" } }
