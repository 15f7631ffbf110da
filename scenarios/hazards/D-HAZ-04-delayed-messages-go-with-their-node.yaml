# yaml-language-server: $schema=../scenario.schema.json
name: D-HAZ-04-delayed-messages-go-with-their-node
description: >-
  D-HAZ-4. An operator disables the plugin on the node that took the publishes. That deletes the only copy of the
  messages that are not due yet (DM-2, DM-7), although their queue has three replicas. The other nodes hold none.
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
    publish: { exchange: later, routing_key: due, via: rabbit1, rate: 5/s, start: 1s, stop: 5s, confirms: true, headers: { x-delay: 15000 } }
  - { name: notifier, consume: { queue: reminders, via: rabbit3, prefetch: 10 } }

chaos:
  - { at: 10s, rabbitmq-plugins: disable rabbitmq_delayed_message_exchange, on: rabbit1 }
matrix:
  chaos.0.on: [rabbit1, rabbit2]

expect:
  hazard:
    id: D-HAZ-4
    rule: DM-7
    cells: { chaos.0.on: rabbit1 }
  other_damage: any
