# yaml-language-server: $schema=../scenario.schema.json
name: HAZ4-06-setting-up-in-a-minority
description: >-
  HAZ4-6. A consumer on a cut-off node loses its connection and comes back. As always, it declares its queue and binds
  it. The queue is found at once, but even a binding that exists needs a majority (K-4). Half a minute later the broker
  closes the connection with 541, and the consumer begins again. A consumer that only declares keeps consuming.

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
