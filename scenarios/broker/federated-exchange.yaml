# yaml-language-server: $schema=../scenario.schema.json
name: federated-exchange
description: >-
  The exchange orders of west is federated with that of east, over a WAN that breaks for half a minute (BRK-54). The
  link has its own queue in east, with the same bindings as the queue in west. Orders wait there while the link is down,
  and nobody in east notices. Messages that west has no binding for do not cross at all. When the link is back, all
  orders arrive. Orders that had arrived before the cut, but whose confirms had not come back, arrive twice (HAZ-36).

nodes:
  east1: { cluster: east }
  west1: { cluster: west }
links:
  - { between: [east1, west1], latency: 40ms }
exchanges:
  - { name: orders, type: topic, cluster: [east, west] }
queues:
  - { name: ledger, cluster: east }
  - { name: warehouse, cluster: west }
bindings:
  - { source: orders, destination: ledger, routing_key: "#", cluster: east }
  - { source: orders, destination: warehouse, routing_key: "order.*", cluster: west }
policies:
  - { name: federated, pattern: "^orders$", apply-to: exchanges, definition: { federation-upstream: east }, cluster: west }
parameters:
  - { component: federation-upstream, name: east, cluster: west, value: { uri: "amqp://east1" } }

workloads:
  - { name: till, publish: { exchange: orders, routing_key: [order.new, bill.new], via: east1, rate: 100/s, messages: 4000, start: 1s, stop: 45s, confirms: true } }
  - { name: office, consume: { queue: ledger, via: east1, prefetch: 100 } }
  - { name: picker, consume: { queue: warehouse, via: west1, prefetch: 100 } }
chaos:
  - { at: 5s, cut: [east1, west1], for: 30s }
settle: 20s

expect:
  messages: { confirmed: 4000, confirmed_lost: 0, duplicated: { min: 1, max: 50 } }
  availability: { longest_without_confirm: "<= 5" }
  workloads:
    office: { delivered_unique: 4000, duplicated: 0 }
    picker: { delivered_unique: 2000, longest_without_delivery: { min: 30 } }
  queues:
    "federation: orders -> west": { publishes: 2000, drained_deliveries: 0 }
  timeline:
    - { event: link_terminated, type: federation, node: west1, count: 1, before: 36s }
    - { event: link_running, type: federation, node: west1, count: 1 }
    - { event: message_duplicated, queue: warehouse@west, hazard: HAZ-36, rule: BRK-54, count: { min: 1 } }
