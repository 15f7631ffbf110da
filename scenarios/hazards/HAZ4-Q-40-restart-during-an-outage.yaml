# yaml-language-server: $schema=../scenario.schema.json
name: HAZ4-Q-40-restart-during-an-outage
description: >-
  HAZ4-Q-40. A node is killed while one of its consumers holds 10 orders, and the leader's node is restarted before it
  is back. The new leader reports the consumer as down a second time, which the queue mishandles (Q4-33). The orders
  stay assigned to the dead consumer for 30 min while another consumer sits idle. Restarting after the first node is
  back is safe.

rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: orders, declare_on: rabbit1, arguments: { x-queue-type: quorum } }

workloads:
  - { name: till, publish: { routing_key: orders, via: rabbit2, rate: 50/s, messages: 10, start: 1s, confirms: true } }
  - { name: unlucky, consume: { queue: orders, via: rabbit3, prefetch: 10, processing_time: 1m, reconnect: never } }
  - { name: colleague, consume: { queue: orders, via: rabbit2, prefetch: 10, start: 3s } }

chaos:
  - { at: 5s, kill: rabbit3 }
  - { at: 10s, rolling_restart: [rabbit1] }
  - { at: 25s, start: rabbit3 }
settle: 100s
matrix:
  chaos.1.at: [10s, 45s]

expect:
  hazard: { id: HAZ4-Q-40, rule: Q4-33, outcome: stuck, messages: 10, confirmed: 10, cells: { chaos.1.at: 10s } }
  other_damage: any
