# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-01-acked-but-routed-nowhere
description: >-
  HAZ-1. A publisher uses a routing key that matches no binding. The broker confirms each message although no queue
  received it (BRK-10). With `mandatory`, each message is returned to the publisher before the confirm, and returned
  messages do not count as lost.
rabbitmq: "3.10"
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
  hazard:
    id: HAZ-1
    shows: { messages: { unroutable: 50 } }
    cells: { workloads.till.publish.mandatory: false }
  messages: { published: 50, confirmed: 50 }
  other_damage: any
