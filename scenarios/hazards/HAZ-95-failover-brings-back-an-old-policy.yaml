# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-95-failover-brings-back-an-old-policy
description: >-
  HAZ-95. An operator raises `max-length` from 10 to 1,000, and later stops the leader's node gracefully. The promoted
  mirror first applies the policy that it started with (MIR-55), and drops all but 10 confirmed messages.

rabbitmq: "3.13"
nodes: [rabbit1, rabbit2]
policies:
  - { name: ha, pattern: ^orders$, definition: { ha-mode: all, max-length: 10, overflow: reject-publish } }
queues: [{ name: orders, declare_on: rabbit1 }]

workloads:
  - { name: shop, publish: { routing_key: orders, via: rabbit2, rate: 5/s, messages: 50, start: 5s, confirms: true } }
  - { name: warehouse, consume: { queue: orders, via: rabbit2, start: 25s } }

chaos:
  - at: 2s
    on: rabbit1
    rabbitmqctl: >-
      set_policy ha '^orders$' '{"ha-mode":"all","max-length":1000,"overflow":"reject-publish"}'
  - { at: 20s, rabbitmqctl: stop_app, on: rabbit1 }
matrix:
  policies.ha.definition.max-length: [10, 1000]

expect:
  hazard:
    id: HAZ-95
    rule: MIR-55
    cells: { policies.ha.definition.max-length: 10 }
    shows:
      messages: { confirmed: 50, delivered: 10 }
  other_damage: any
