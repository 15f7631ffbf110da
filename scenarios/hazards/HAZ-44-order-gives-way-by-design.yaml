# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-44-order-gives-way-by-design
description: >-
  HAZ-44. Every second message waits a second in another queue, and is then dead-lettered to the queue of the other
  messages. Many retries make their delay from a time to live in this way (BRK-40). The delayed message arrives after
  messages that were published later. Without the detour all messages stay in order.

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
