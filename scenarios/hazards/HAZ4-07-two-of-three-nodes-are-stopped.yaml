# yaml-language-server: $schema=../scenario.schema.json
name: HAZ4-07-two-of-three-nodes-are-stopped
description: >-
  HAZ4-7. Two of three nodes are stopped at once for an upgrade. The third keeps serving clients, but nothing can be
  declared (K-13): a client that tries is disconnected with an error after 30 s. The quorum-critical check would have
  warned against stopping the second node (K-36). Stopping one node at a time is safe.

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
  other_damage: any
