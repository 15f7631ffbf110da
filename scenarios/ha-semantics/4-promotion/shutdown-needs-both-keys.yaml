# yaml-language-server: $schema=../../scenario.schema.json
name: shutdown-needs-both-keys
description: >-
  To promote an unsynchronised mirror, a crash needs only `ha-promote-on-failure: always`, but a graceful
  shutdown needs `always` in both keys.
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: orders, declare_on: rabbit1 }
  - { name: invoices, declare_on: rabbit1 }
workloads:
  - { name: shop, publish: { routing_key: [orders, invoices], via: rabbit1, messages: 20, start: 1s, confirms: true } }
chaos:
  - at: 2s
    rabbitmqctl: >-
      set_policy a ^orders$ '{"ha-mode":"all","ha-promote-on-failure":"when-synced","ha-promote-on-shutdown":"always"}'
  - at: 4s
    rabbitmqctl: >-
      set_policy b ^invoices$ '{"ha-mode":"all","ha-promote-on-failure":"always","ha-promote-on-shutdown":"when-synced"}'
  - { at: 11s, rabbitmqctl: stop_app, on: rabbit1 }
  - { at: 18s, rabbitmqctl: start_app, on: rabbit1 }
  - { at: 32s, kill: rabbit1, for: 3s }
settle: 20s
expect:
  other_damage: any
  messages: { drained_deliveries: 10 }
  queues: { orders: { drained_deliveries: 10 } }
  timeline:
    - { event: queue_promoted, queue: orders, never: true }
    - { event: queue_promoted, queue: invoices, after: 32s }
