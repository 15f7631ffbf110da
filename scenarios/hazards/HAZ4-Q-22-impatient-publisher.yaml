# yaml-language-server: $schema=../scenario.schema.json
name: HAZ4-Q-22-impatient-publisher
description: >-
  HAZ4-Q-22. The leader of a queue is cut off together with a publisher. The publisher's orders wait there, and are
  stored when the cut ends (Q4-11). But the publisher gives up after five seconds and sends each order again, so the
  queue has it twice. A publisher that waits for longer than the cut gets its confirms in the end.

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
