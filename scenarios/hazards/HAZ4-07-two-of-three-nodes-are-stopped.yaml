# yaml-language-server: $schema=../scenario.schema.json
name: HAZ4-07-two-of-three-nodes-are-stopped
description: >-
  HAZ4-7. For an upgrade, two of three nodes are stopped at once. The third node serves its clients, but no client can
  declare anything (K-13). A client that tries gets an error after half a minute, and loses its connection. The check
  that an operator can run before the second stop had warned (K-36). Stopping one node at a time does no harm.

rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]

chaos:
  - { at: 2s, rabbitmqctl: stop_app, on: rabbit2 }
  - { at: 5s, rabbitmq-queues: check_if_node_is_quorum_critical, on: rabbit3 }
  - { at: 7s, rabbitmqctl: stop_app, on: rabbit3 }
  - { at: 10s, amqp: { queue.declare: { queue: orders, durable: true } }, via: rabbit1 }
  - { at: 45s, rabbitmqctl: start_app, on: rabbit2 }
settle: 20s
matrix:
  chaos.2.at: [7s, 55s]

expect:
  hazard:
    id: HAZ4-7
    rule: K-13
    cells: { chaos.2.at: 7s }
    shows:
      timeline:
        - { event: amqp_reply, method: queue.declare, code: 541, after: 39s, before: 41s }
  timeline:
    - { event: operator, on: rabbit3, exit: 69 }
