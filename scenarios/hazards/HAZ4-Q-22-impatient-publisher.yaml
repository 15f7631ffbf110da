# yaml-language-server: $schema=../scenario.schema.json
name: HAZ4-Q-22-impatient-publisher
description: >-
  HAZ4-Q-22. A queue leader is partitioned together with a publisher. Its orders wait in the channel, and are stored
  when the partition heals (Q4-16). But the publisher times out after 5 s and republishes, so the queue gets duplicates.
  A publisher that waits longer than the partition eventually gets its confirms.

rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: orders, declare_on: rabbit1, arguments: { x-queue-type: quorum } }

workloads:
  - { name: till, publish: { routing_key: orders, via: rabbit1, rate: 5/s, start: 1s, stop: 12s, confirms: true, confirm_timeout: 5s, republish_unconfirmed: true } }
  - { name: worker, consume: { queue: orders, via: rabbit2, prefetch: 10 } }

chaos:
  - { at: 8s, partition: [[rabbit1], [rabbit2, rabbit3]], for: 20s }
settle: 60s
matrix:
  workloads.till.publish.confirm_timeout: [5s, 60s]

expect:
  messages: { confirmed_lost: 0 }
  hazard: { id: HAZ4-Q-22, rule: CLI-19, outcome: duplicated, cells: { workloads.till.publish.confirm_timeout: 5s } }
  other_damage: any
