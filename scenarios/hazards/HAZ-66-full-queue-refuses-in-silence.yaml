# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-66-full-queue-refuses-in-silence
description: >-
  HAZ-66. A full queue with `reject-publish` rejects messages, and a publisher without confirms never finds out
  (BRK-41). With confirms, each rejection is a nack, and the publisher can retry until there is room.
rabbitmq: "3.10"
nodes: [rabbit1]
policies:
  - { name: limit, pattern: "^orders$", definition: { max-length: 20, overflow: reject-publish } }
queues:
  - { name: orders }

workloads:
  - { name: till, publish: { routing_key: orders, rate: 100/s, messages: 50, start: 1s } }
  - { name: worker, consume: { queue: orders, start: 5s, prefetch: 10 } }

settle: 15s
matrix:
  workloads.till.publish:
    - &unsure { routing_key: orders, rate: 100/s, messages: 50, start: 1s }
    - { routing_key: orders, rate: 100/s, messages: 50, start: 1s, confirms: true, republish_unconfirmed: true }

expect:
  hazard:
    id: HAZ-66
    rule: BRK-41
    outcome: lost
    messages: 30
    cells: { workloads.till.publish: *unsure }
  other_damage: any
