# yaml-language-server: $schema=../scenario.schema.json
name: HAZ4-18-one-link-takes-the-metadata
description: >-
  HAZ4-18. The link between the leader of the metadata and rabbit3 breaks, and both still reach rabbit2. rabbit2 votes
  for rabbit3, which becomes leader. The old leader does not learn this and accepts the next declaration. Half a minute
  later the declaration fails (K-12). A broken link between two followers does no harm.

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
