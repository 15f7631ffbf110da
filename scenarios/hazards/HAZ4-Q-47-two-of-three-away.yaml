# yaml-language-server: $schema=../scenario.schema.json
name: HAZ4-Q-47-two-of-three-away
description: >-
  HAZ4-Q-47. Two of three nodes are down. The third accepts publishes but confirms none (QQ-3), and declaring a new
  queue fails after 30 s with an error that closes the connection (K-4). A five-node cluster tolerates two
  failures.

rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3, rabbit4, rabbit5]
queues:
  - { name: orders, declare_on: rabbit1, arguments: { x-queue-type: quorum, x-quorum-initial-group-size: 5 } }

workloads:
  - { name: till, publish: { routing_key: orders, via: rabbit1, rate: 20/s, start: 1s, stop: 30s, confirms: true } }

chaos:
  - { at: 5s, kill: [rabbit2, rabbit3] }
  - { at: 8s, amqp: { queue.declare: { queue: more, durable: true } }, via: rabbit1 }
settle: 15s
matrix:
  nodes: [[rabbit1, rabbit2, rabbit3], [rabbit1, rabbit2, rabbit3, rabbit4, rabbit5]]

expect:
  hazard:
    id: HAZ4-Q-47
    rule: QQ-3
    cells: { nodes: [rabbit1, rabbit2, rabbit3] }
    shows:
      availability: { longest_without_confirm: "> 24" }
      timeline: [{ event: amqp_reply, method: queue.declare, code: 541 }]
  other_damage: any
