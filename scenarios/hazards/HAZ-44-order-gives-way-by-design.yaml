# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-44-order-gives-way-by-design
description: >-
  HAZ-44. Every other message waits 1 s in a delay queue and is then dead-lettered to the main queue, a common way to
  implement retries with a TTL (BRK-40). It arrives after messages that were published later. Without the detour, order
  is preserved.
rabbitmq: "3.10"
nodes: [rabbit1]
queues:
  - { name: orders }
  - name: waiting-room
    arguments: { x-message-ttl: 1000, x-dead-letter-exchange: "", x-dead-letter-routing-key: orders }

workloads:
  - { name: till, publish: { routing_key: [orders, waiting-room], rate: 50/s, messages: 100, start: 1s, confirms: true } }
  - { name: worker, consume: { queue: orders, prefetch: 1 } }

settle: 5s
matrix:
  workloads.till.publish.routing_key: [[orders, waiting-room], [orders, orders]]

expect:
  hazard:
    id: HAZ-44
    rule: BRK-40
    outcome: reordered
    cells: { workloads.till.publish.routing_key: [orders, waiting-room] }
  other_damage: any
