# yaml-language-server: $schema=../scenario.schema.json
name: U-HAZ-10-khepri-deletes-delayed-messages
description: >-
  U-HAZ-10. An operator enables Khepri while the delayed message plugin holds messages. The migration removes Mnesia's
  files, and the plugin's table with them (DM-8). Once all messages were due, nothing is lost.
rabbitmq: "4.1"
nodes: [rabbit1, rabbit2, rabbit3]
exchanges:
  - { name: later, type: x-delayed-message, arguments: { x-delayed-type: direct } }
queues:
  - { name: reminders, type: quorum, declare_on: rabbit2 }
bindings:
  - { source: later, destination: reminders, routing_key: due }

workloads:
  - name: planner
    publish: { exchange: later, routing_key: due, via: rabbit1, rate: 5/s, start: 1s, stop: 5s, confirms: true, headers: { x-delay: 15000 } }
  - { name: notifier, consume: { queue: reminders, via: rabbit3, prefetch: 10 } }

chaos:
  - { at: 10s, rabbitmqctl: enable_feature_flag --opt-in khepri_db, on: rabbit1 }
matrix:
  chaos.0.at: [10s, 25s]

expect:
  hazard:
    id: U-HAZ-10
    rule: DM-8
    cells: { chaos.0.at: 10s }
  other_damage: any
