# yaml-language-server: $schema=../../scenario.schema.json
name: unacknowledged-messages-come-again
description: >-
  After a failover, consumers get their unacknowledged messages a second time, but not those that they had
  acknowledged.
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2, rabbit3]
policies:
  - { name: ha, pattern: ^orders$, definition: { ha-mode: all } }
queues:
  - { name: orders, declare_on: rabbit1 }
workloads:
  - { name: shop, publish: { routing_key: orders, via: rabbit3, messages: 10, start: 1s, confirms: true } }
  - { name: warehouse, consume: { queue: orders, via: rabbit3, concurrency: 20, processing_time: 8s } }
chaos:
  - { at: 5s, kill: rabbit1 }
  - { at: 18s, kill: rabbit2 }    # by now, all are acknowledged
settle: 5s
matrix:
  workloads.warehouse.consume.processing_time: [8s, 1s]
expect:
  accept: idle_fault
  processed: 10
  when:
    8s: { duplicates: 10, messages: { redelivered: 10, drained_deliveries: 0 } }
    1s: { duplicates: 0 }
