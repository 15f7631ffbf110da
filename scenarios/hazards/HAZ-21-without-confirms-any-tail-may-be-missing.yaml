# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-21-without-confirms-any-tail-may-be-missing
description: >-
  HAZ-21. The node that a publisher is connected to is killed. Messages in transit are lost, and without
  confirms the publisher cannot tell which (BRK-37). With confirms, it republishes the unconfirmed
  messages.
rabbitmq: "3.10"
nodes: [rabbit1, rabbit2]
links:
  - { clients: { latency: 20ms } }
queues:
  - { name: orders, durable: true, declare_on: rabbit2 }

workloads:
  - { name: till, publish: { routing_key: orders, via: [rabbit1, rabbit2], rate: 1000/s, messages: 2000, start: 500ms } }

chaos:
  - { at: 1500ms, kill: rabbit1 }
settle: 6s
matrix:
  workloads.till.publish:
    - &unsure { routing_key: orders, via: [rabbit1, rabbit2], rate: 1000/s, messages: 2000, start: 500ms }
    - { routing_key: orders, via: [rabbit1, rabbit2], rate: 1000/s, messages: 2000, start: 500ms, confirms: true, republish_unconfirmed: true }

expect:
  hazard:
    id: HAZ-21
    outcome: lost
    cells: { workloads.till.publish: *unsure }
  other_damage: any
