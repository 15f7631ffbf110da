# yaml-language-server: $schema=../scenario.schema.json
name: HAZ4-Q-03-most-urgent-goes-first
description: >-
  HAZ4-Q-3. A quorum queue holds at most fifty messages, and drops the next message in line for each further one. With
  priorities that is the most urgent message (Q4-19). So the letters stay, and the alarms are dropped as they arrive,
  although all were confirmed. A queue that refuses publishes when it is full tells the publisher.

rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
policies:
  - { name: limit, pattern: "^post$", definition: { max-length: 50, overflow: drop-head } }
queues:
  - { name: post, declare_on: rabbit1, arguments: { x-queue-type: quorum } }

workloads:
  - { name: letters, publish: { routing_key: post, via: rabbit1, rate: 50/s, messages: 50, start: 1s, priority: 0, confirms: true } }
  - { name: alarms, publish: { routing_key: post, via: rabbit1, rate: 5/s, messages: 10, start: 3s, priority: 9, confirms: true } }
  - { name: postman, consume: { queue: post, via: rabbit2, start: 10s } }

settle: 15s
matrix:
  policies.limit.definition.overflow: [drop-head, reject-publish]

expect:
  hazard:
    id: HAZ4-Q-3
    rule: Q4-19
    cells: { policies.limit.definition.overflow: drop-head }
    shows:
      workloads: { alarms: { confirmed: 10, dropped_by_limit: 10 }, letters: { dropped_by_limit: 0 } }
