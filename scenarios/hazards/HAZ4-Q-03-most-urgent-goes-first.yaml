# yaml-language-server: $schema=../scenario.schema.json
name: HAZ4-Q-03-most-urgent-goes-first
description: >-
  HAZ4-Q-3. A quorum queue is limited to 50 messages, and makes room by dropping the one that it would deliver next,
  which has the highest priority (Q4-19). The letters stay, while the urgent alarms are dropped on arrival, although
  they were all confirmed. With `reject-publish`, the publisher is notified instead.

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
  other_damage: any
