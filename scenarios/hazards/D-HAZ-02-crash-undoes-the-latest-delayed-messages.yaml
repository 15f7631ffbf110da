# yaml-language-server: $schema=../scenario.schema.json
name: D-HAZ-02-crash-undoes-the-latest-delayed-messages
description: >-
  D-HAZ-2. The node that holds the delayed messages is killed a second after the last publish. Mnesia has buffered the
  latest ones in memory (DM-5), although they were confirmed. Five seconds later the operating system has them all.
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
  - { at: 2500ms, kill: rabbit1, for: 5s }
matrix:
  chaos.0.at: [2500ms, 7s]

expect:
  hazard:
    id: D-HAZ-2
    rule: DM-5
    cells: { chaos.0.at: 2500ms }
  other_damage: any
