# yaml-language-server: $schema=../../scenario.schema.json
name: sync-queue-copies-the-backlog
description: >-
  By default, a mirror that is added to a backlog lacks it until an operator runs `sync_queue`.
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2]
queues:
  - { name: orders, declare_on: rabbit1 }
workloads:
  - { name: early, publish: { routing_key: orders, via: rabbit1, messages: 10, start: 1s, confirms: true, stop: 3s } }
  - { name: late, publish: { routing_key: orders, via: rabbit1, messages: 5, start: 10s, confirms: true } }
chaos:
  - { at: 3s, rabbitmqctl: 'set_policy ha ^orders$ ''{"ha-mode":"all"}''' }
  - { at: 12s, rabbitmqctl: sync_queue orders }
  - { at: 20s, kill: rabbit1 }
settle: 5s
matrix:
  chaos.1.rabbitmqctl: [sync_queue orders, list_queues]
expect:
  not_recovered: any
  when:
    sync_queue orders: { lost: 0, messages: { drained_deliveries: 15 } }
    list_queues: { lost: 10 }
