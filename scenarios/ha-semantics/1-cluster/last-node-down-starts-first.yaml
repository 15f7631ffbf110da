# yaml-language-server: $schema=../../scenario.schema.json
name: last-node-down-starts-first
description: >-
  After all nodes have stopped, only the one that stopped last can start alone, with its queues, bindings and
  policies, and any other waits for it until its boot times out.
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2, rabbit3]
config: { mnesia_table_loading_retry_timeout: 3000, mnesia_table_loading_retry_limit: 3 }    # instead of 5 min
policies:
  - { name: ha, pattern: ^orders$, definition: { ha-mode: all, ha-sync-mode: automatic } }
exchanges:
  - { name: sales, type: fanout }
queues:
  - { name: orders, declare_on: rabbit1 }
bindings:
  - { exchange: sales, queue: orders }
workloads:
  - { name: shop, publish: { routing_key: orders, via: rabbit1, messages: 10, start: 1s, stop: 3s, confirms: true } }
  - { name: late, publish: { exchange: sales, via: rabbit1, messages: 5, start: 50s, confirms: true } }
chaos:
  - { at: 3s, rabbitmqctl: stop, on: rabbit3 }
  - { at: 9s, rabbitmqctl: stop, on: rabbit2 }
  - { at: 15s, rabbitmqctl: stop, on: rabbit1 }
  - { at: 21s, start: rabbit1 }
  - { at: 35s, start: rabbit3 }
settle: 25s
matrix:
  chaos.3.start: [rabbit1, rabbit2]
expect:
  when:
    rabbit1:
      messages: { drained_deliveries: 15 }
      timeline: [{ event: node_started, node: rabbit1, before: 35s }]
      at: [{ time: end, queues: { orders: { leader: rabbit1, synchronised_mirrors: [rabbit3] } } }]
    rabbit2: { ends: cluster_down, timeline: [{ event: node_started, never: true }] }
  other_damage: any
