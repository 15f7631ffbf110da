# yaml-language-server: $schema=../scenario.schema.json
name: HAZ4-Q-07-purge-takes-dead-letters
description: >-
  HAZ4-Q-7. The node of the dead-letter target is down, so the source queue keeps its dead-lettered messages. It looks
  empty, and somebody purges it. On 4.3, that deletes those messages too (Q4-38), and only the ones in flight at that
  moment may still arrive. Without the purge, all of them do.

rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3, rabbit4]
exchanges:
  - { name: late, type: fanout }
queues:
  - name: orders
    declare_on: rabbit1
    arguments:
      { x-queue-type: quorum, x-message-ttl: 200, x-dead-letter-exchange: late, x-dead-letter-strategy: at-least-once, x-overflow: reject-publish }
  - { name: overdue, declare_on: rabbit4, arguments: { x-queue-type: quorum, x-quorum-initial-group-size: 1 } }
  - { name: other, declare_on: rabbit1, arguments: { x-queue-type: quorum } }
bindings:
  - { source: late, destination: overdue }

workloads:
  - { name: till, publish: { routing_key: orders, via: rabbit1, rate: 50/s, messages: 50, start: 2s, confirms: true } }

chaos:
  - { at: 1s, kill: rabbit4 }
  - { at: 10s, amqp: { queue.purge: { queue: orders } }, via: rabbit1 }
  - { at: 15s, start: rabbit4 }
settle: 400s
matrix:
  chaos.1.amqp: [&purge { queue.purge: { queue: orders } }, { queue.purge: { queue: other } }]

expect:
  hazard:
    id: HAZ4-Q-7
    rule: Q4-38
    cells: { chaos.1.amqp: *purge }
    shows:
      messages: { confirmed: 50, purged: 50, drained: "< 50" }
  other_damage: any
