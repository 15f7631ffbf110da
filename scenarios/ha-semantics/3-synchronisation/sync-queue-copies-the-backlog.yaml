# yaml-language-server: $schema=../../scenario.schema.json
name: sync-queue-copies-the-backlog
description: >-
  By default, mirrors that are added to a backlog lack it until an operator runs `sync_queue`, or sets
  `ha-sync-mode: automatic`.
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: orders, declare_on: rabbit1 }
  - { name: invoices, declare_on: rabbit1 }
  - { name: refunds, declare_on: rabbit1 }
workloads:
  - { name: early, publish: { routing_key: [orders, invoices, refunds], messages: 30, start: 1s, confirms: true, stop: 3s } }
  - { name: late, publish: { routing_key: [orders, invoices, refunds], messages: 15, start: 10s, confirms: true } }
chaos:
  - { at: 3s, rabbitmqctl: 'set_policy ha . ''{"ha-mode":"all"}''' }
  - { at: 12s, rabbitmqctl: sync_queue orders }
  - { at: 14s, rabbitmqctl: 'set_policy auto ^invoices$ ''{"ha-mode":"all","ha-sync-mode":"automatic"}'' --priority 1' }
  - { at: 22s, kill: rabbit1 }
  - { at: 25s, rabbitmqctl: stop_app, on: rabbit2 }    # rabbit3 has all that the new leaders have
settle: 10s
expect:
  other_damage: any
  queues:
    orders: { drained_deliveries: 15 }
    invoices: { drained_deliveries: 15 }
    refunds: { drained_deliveries: 5 }
