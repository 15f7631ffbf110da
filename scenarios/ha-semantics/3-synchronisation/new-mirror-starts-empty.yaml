# yaml-language-server: $schema=../../scenario.schema.json
name: new-mirror-starts-empty
description: >-
  A new or restarted mirror gets new messages, but the older ones only with `ha-sync-mode: automatic`.
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2]
policies:
  - { name: ha, pattern: ^orders$, definition: { ha-mode: all, ha-sync-mode: manual } }
queues:
  - { name: orders, declare_on: rabbit1 }
workloads:
  - { name: early, publish: { routing_key: orders, via: rabbit1, messages: 10, start: 1s, confirms: true, stop: 3s } }
  - { name: late, publish: { routing_key: orders, via: rabbit1, messages: 5, start: 24s, confirms: true } }
chaos:
  - { at: 4s, kill: rabbit2, for: 3s }    # its mirror comes back empty
  - { at: 27s, kill: rabbit1 }
settle: 5s
matrix:
  policies.ha.definition.ha-sync-mode: [manual, automatic]
expect:
  not_recovered: any
  messages: { confirmed: 15 }
  when:
    manual: { lost: 10 }
    automatic: { lost: 0 }
