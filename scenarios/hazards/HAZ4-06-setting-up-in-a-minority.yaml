# yaml-language-server: $schema=../scenario.schema.json
name: HAZ4-06-setting-up-in-a-minority
description: >-
  HAZ4-6. A consumer on a partitioned node reconnects, and declares and binds its queue as usual. The declaration
  succeeds immediately, but even an existing binding needs quorum (K-4). After 30 s, the broker closes the connection
  with 541, and the consumer starts over. A consumer that only declares the queue keeps consuming.

rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
exchanges:
  - { name: events, type: direct }
queues:
  - { name: orders, durable: true, declare_on: rabbit1 }
bindings:
  - { source: events, destination: orders, routing_key: order }

workloads:
  - { name: till, publish: { exchange: events, routing_key: order, via: rabbit1, rate: 10/s, start: 1s, stop: 90s, confirms: true } }
  - { name: clerk, consume: { queue: orders, via: rabbit1, declare: { durable: true }, bind: [{ exchange: events, routing_key: order }] } }

chaos:
  - { at: 5s, partition: [[rabbit1], [rabbit2, rabbit3]], for: 95s }
  - { at: 20s, kill_client: clerk }
settle: 20s
matrix:
  workloads.clerk.consume.bind:
    - &always [{ exchange: events, routing_key: order }]
    - []

expect:
  hazard:
    id: HAZ4-6
    rule: K-4
    cells: { workloads.clerk.consume.bind: *always }
    shows:
      timeline:
        - { event: connection_lost, workload: clerk, code: 541, count: { min: 2, max: 3 } }
      workloads: { clerk: { longest_without_delivery: "> 70" } }
  messages: { confirmed_lost: 0 }
  other_damage: any
