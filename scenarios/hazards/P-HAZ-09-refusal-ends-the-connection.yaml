# yaml-language-server: $schema=../scenario.schema.json
name: P-HAZ-09-refusal-ends-the-connection
description: >-
  P-HAZ-9. The node of a classic queue is killed. STOMP cannot say that a message was refused, so another node drops the
  connection of a publisher that asks for receipts, after each reconnect. A quorum queue takes the messages.

rabbitmq: "4.2"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: orders, type: classic, declare_on: rabbit1 }
workloads:
  - name: shop
    publish:
      { protocol: stomp, destination: /amq/queue/orders, receipts: true, via: [rabbit2], rate: 5/s, start: 2s, stop: 40s }
  - name: warehouse
    consume: { protocol: stomp, destination: /amq/queue/orders, ack: client-individual, prefetch: 10, via: [rabbit3] }
chaos:
  - { at: 10100ms, kill: rabbit1, for: 10s }

matrix:
  queues.orders.type: [classic, quorum]

expect:
  hazard: { id: P-HAZ-9, rule: SP-3, outcome: lost, cells: { queues.orders.type: classic } }
  other_damage: any
