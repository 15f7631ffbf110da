# yaml-language-server: $schema=../../scenario.schema.json
name: republishing-makes-duplicates
description: >-
  A publisher that loses its node and republishes what was unconfirmed makes duplicates, which are not flagged
  as redelivered.
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2, rabbit3]
policies:
  - { name: ha, pattern: ^orders$, definition: { ha-mode: nodes, ha-params: [rabbit1, rabbit2] } }
queues:
  - { name: orders, declare_on: rabbit1 }
workloads:
  - name: shop
    publish: { routing_key: orders, via: [rabbit3, rabbit1], rate: 10/s, messages: 10, start: 4s,
               confirms: true, republish_unconfirmed: true }
  - { name: warehouse, consume: { queue: orders, via: rabbit1 } }
chaos:
  - { at: 3s, freeze: rabbit2, for: 7s }    # the mirror holds back the confirms
  - { at: 8s, kill: rabbit3 }
settle: 10s
matrix:
  workloads.shop.publish.republish_unconfirmed: [true, false]
expect:
  accept: idle_fault
  messages: { redelivered: 0 }
  when:
    true: { duplicates: 10 }
    false: { duplicates: 0 }
