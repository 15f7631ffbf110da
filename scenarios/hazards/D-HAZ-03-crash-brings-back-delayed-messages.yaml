# yaml-language-server: $schema=../scenario.schema.json
name: D-HAZ-03-crash-brings-back-delayed-messages
description: >-
  D-HAZ-3. A node is killed just after it has routed its delayed messages. Their deletion had not reached its disk
  (DM-5), so it routes them again when it boots (DM-6).
rabbitmq: "4.2"
nodes: [rabbit1, rabbit2, rabbit3]
exchanges:
  - { name: later, type: x-delayed-message, arguments: { x-delayed-type: direct } }
queues:
  - { name: reminders, type: quorum, declare_on: rabbit2 }
bindings:
  - { source: later, destination: reminders, routing_key: due }

workloads:
  - name: planner
    publish: { exchange: later, routing_key: due, via: rabbit1, rate: 5/s, start: 1s, stop: 2s, confirms: true, headers: { x-delay: 15000 } }
  - { name: notifier, consume: { queue: reminders, via: rabbit3, prefetch: 10 } }

chaos:
  - { at: 17500ms, kill: rabbit1, for: 5s }
matrix:
  chaos.0.at: [17500ms, 22s]

expect:
  hazard:
    id: D-HAZ-3
    rule: DM-5
    cells: { chaos.0.at: 17500ms }
  other_damage: any
