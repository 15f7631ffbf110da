# yaml-language-server: $schema=../scenario.schema.json
name: HAZ4-Q-58-queue-expires-without-leader
description: >-
  HAZ4-Q-58. A queue with a TTL of 30 s loses its quorum before its consumer starts. The subscription waits for a
  leader, but that leader first finds the queue unused, and deletes it (QQ-46).

rabbitmq: "4.2"
nodes: [rabbit1, rabbit2, rabbit3]
queues: [{ name: exports, type: quorum, declare_on: rabbit1, arguments: { x-expires: 30000 } }]

workloads:
  - { name: portal, publish: { routing_key: exports, via: rabbit3, rate: 5/s, messages: 30, confirms: true } }
  - { name: exporter, consume: { queue: exports, via: rabbit3, prefetch: 1, processing_time: 500ms, start: 20s } }
chaos:
  - { at: 10s, kill: rabbit2, for: 30s }
  - { at: 15s, kill: rabbit1, for: 40s }
matrix:
  queues.exports.arguments.x-expires: [30000, 600000]

expect:
  hazard:
    id: HAZ4-Q-58
    rule: QQ-46
    cells: { queues.exports.arguments.x-expires: 30000 }
    shows:
      messages: { confirmed_lost: { min: 20 } }
  other_damage: any
