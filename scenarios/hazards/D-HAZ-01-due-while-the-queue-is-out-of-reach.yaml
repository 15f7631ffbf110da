# yaml-language-server: $schema=../scenario.schema.json
name: D-HAZ-01-due-while-the-queue-is-out-of-reach
description: >-
  D-HAZ-1. A partition isolates the node that holds the delayed messages. When they are due, it sends them to the
  quorum queue once, without confirms, and deletes them (DM-4). The publisher had its confirms long before (DM-3). A
  partition after the last message was due loses nothing.
rabbitmq: "4.2"
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 8s
exchanges:
  - { name: later, type: x-delayed-message, arguments: { x-delayed-type: direct } }
queues:
  - { name: reminders, type: quorum, declare_on: rabbit2 }
bindings:
  - { source: later, destination: reminders, routing_key: due }

workloads:
  - name: planner
    publish: { exchange: later, routing_key: due, via: rabbit1, rate: 5/s, start: 1s, stop: 30s, confirms: true, headers: { x-delay: 15000 } }
  - { name: notifier, consume: { queue: reminders, via: rabbit3, prefetch: 10 } }

chaos:
  - { at: 18s, partition: [[rabbit1], [rabbit2, rabbit3]], for: 20s }
matrix:
  chaos.0.at: [18s, 50s]

expect:
  hazard:
    id: D-HAZ-1
    rule: DM-4
    cells: { chaos.0.at: 18s }
  other_damage: any
