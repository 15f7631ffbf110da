# yaml-language-server: $schema=../../scenario.schema.json
name: nodes-moves-an-unlisted-leader
description: >-
  A leader that `ha-mode: nodes` does not list hands over to a listed node, but only once a mirror is
  synchronised.
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2]
policies:
  - { name: listed, pattern: ^invoices$, definition: { ha-mode: nodes, ha-params: [rabbit2] } }
queues:
  - { name: orders, declare_on: rabbit1 }
  - { name: invoices, declare_on: rabbit1 }    # empty, so its mirror is synchronised at once
workloads:
  - { name: shop, publish: { routing_key: orders, via: rabbit1, messages: 10, start: 1s, confirms: true } }
chaos:
  - { at: 3s, rabbitmqctl: 'set_policy ha ^orders$ ''{"ha-mode":"nodes","ha-params":["rabbit2"]}''' }
  - { at: 10s, rabbitmqctl: sync_queue orders }
settle: 10s
expect:
  lost: 0
  timeline: [{ event: queue_promoted, queue: orders, before: 10s, never: true }]
  at:
    - { time: end, queues: { orders: { leader: rabbit2, mirrors: [] }, invoices: { leader: rabbit2, mirrors: [] } } }
