# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-01-acked-but-routed-nowhere
description: >-
  HAZ-1. A publisher uses a key that no binding matches. The broker routes each message to no queue and acks it, since
  there is nothing to wait for (BRK-10). A publisher that sets `mandatory` gets each message back before the ack.
  Returned messages do not count as lost.

nodes: [rabbit1, rabbit2, rabbit3]
exchanges:
  - { name: shop, type: topic }
queues:
  - { name: orders }
bindings:
  - { source: shop, destination: orders, routing_key: "order.*" }

workloads:
  - { name: till, publish: { exchange: shop, routing_key: orders.new, rate: 50/s, messages: 50, start: 1s, confirms: true, mandatory: false } }

settle: 3s
matrix:
  workloads.till.publish.mandatory: [false, true]

expect:
  hazard: { id: HAZ-1, rule: BRK-10, outcome: lost, messages: 50, confirmed: 50, cells: { workloads.till.publish.mandatory: false } }
  messages: { published: 50, confirmed: 50 }
