# yaml-language-server: $schema=../scenario.schema.json
name: HAZ4-18-one-link-takes-the-metadata
description: >-
  HAZ4-18. The link between the metadata store leader and rabbit3 fails, while both can still reach rabbit2, which
  elects rabbit3. The old leader does not find out and accepts the next declaration, which fails after 30 s (K-12). A
  failed link between two followers has no effect.

rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]

chaos:
  - { at: 2s, cut: [rabbit1, rabbit3], for: 90s }
  - { at: 30s, amqp: { queue.declare: { queue: orders, durable: true } }, via: rabbit3 }
  - { at: 32s, amqp: { queue.declare: { queue: invoices, durable: true } }, via: rabbit1 }
settle: 10s
matrix:
  chaos.0.cut: [[rabbit1, rabbit3], [rabbit2, rabbit3]]

expect:
  hazard:
    id: HAZ4-18
    cells: { chaos.0.cut: [rabbit1, rabbit3] }
    shows:
      timeline:
        - { event: amqp_reply, node: rabbit1, code: 541 }
  timeline:
    - { event: amqp_reply, node: rabbit3, code: 200 }
  other_damage: any
