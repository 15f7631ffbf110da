# yaml-language-server: $schema=../scenario.schema.json
name: HAZ4-03-other-node-has-not-heard
description: >-
  HAZ4-3. A service binds its queue through rabbit2. As soon as the binding is confirmed, another service publishes
  through rabbit3, which only sees the binding a few milliseconds later (K-6). The message is unroutable but still
  confirmed. Publishing through rabbit2 works.

rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
links:
  - { between: [rabbit1, rabbit3], latency: 10ms }
exchanges:
  - { name: events, type: direct }
queues:
  - { name: orders, durable: true, declare_on: rabbit2 }

chaos:
  - { at: 5s, amqp: { queue.bind: { queue: orders, exchange: events, routing_key: order.new } }, via: rabbit2 }
  - after: { event: amqp_reply, method: queue.bind, plus: 1ms }
    amqp: { basic.publish: { exchange: events, routing_key: order.new } }
    via: rabbit3
settle: 2s
matrix:
  chaos.1.via: [rabbit3, rabbit2]

expect:
  hazard: { id: HAZ4-3, rule: K-6, outcome: lost, messages: 1, confirmed: 1, cells: { chaos.1.via: rabbit3 } }
  other_damage: any
