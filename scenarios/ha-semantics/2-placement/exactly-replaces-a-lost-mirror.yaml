# yaml-language-server: $schema=../../scenario.schema.json
name: exactly-replaces-a-lost-mirror
description: >-
  With `ha-mode: exactly`, the count includes the leader, and a lost replica is replaced for good on a spare
  node, or else when its node returns.
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2, rabbit3]
policies:
  - { name: ha, pattern: ^orders$, definition: { ha-mode: exactly, ha-params: 2, ha-sync-mode: automatic } }
  - { name: four, pattern: ^invoices$, definition: { ha-mode: exactly, ha-params: 4 } }    # more than there are nodes
queues:
  - { name: orders, declare_on: rabbit1 }
  - { name: invoices, declare_on: rabbit2 }
workloads:
  - { name: shop, publish: { routing_key: orders, via: rabbit1, messages: 10, start: 1s, confirms: true } }
chaos:
  - { at: 2s, rabbitmqctl: stop_app, on: rabbit2 }    # the mirror is now on rabbit3, wherever it began
  - { at: 10s, rabbitmqctl: start_app, on: rabbit2 }
  - { at: 24s, kill: rabbit3, for: 3s }
settle: 20s
matrix:
  chaos.2.kill: [rabbit1, rabbit3]
expect:
  accept: idle_fault    # the mirror may begin on rabbit3
  when:
    rabbit1:
      at:
        - { time: end, queues: { orders: { leader: rabbit3, synchronised_mirrors: [rabbit2] } } }
        - { time: end, queues: { invoices: { leader: rabbit3, mirrors: [rabbit2, rabbit1] } } }
    rabbit3: { at: [{ time: end, queues: { orders: { leader: rabbit1, synchronised_mirrors: [rabbit2] } } }] }
