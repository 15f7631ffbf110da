# yaml-language-server: $schema=../scenario.schema.json
name: HAZ4-Q-48-no-replica-beside-the-consumer
description: >-
  HAZ4-Q-48. A stream has two replicas, and a consumer connects to the third node. AMQP 0-9-1 consumers can only read
  from a local replica (S4-9), so every attempt fails with 406. With a replica on every node, which is the default, the
  consumer can connect anywhere.

rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: events, declare_on: rabbit1, arguments: { x-queue-type: stream, x-initial-cluster-size: 2 } }

workloads:
  - { name: shop, publish: { routing_key: events, via: rabbit1, rate: 100/s, start: 1s, stop: 5s, confirms: true } }
  - { name: ledger, consume: { queue: events, via: rabbit3, prefetch: 50, arguments: { x-stream-offset: first } } }

settle: 5s
matrix:
  queues.events.arguments.x-initial-cluster-size: [2, 3]

expect:
  hazard:
    id: HAZ4-Q-48
    cells: { queues.events.arguments.x-initial-cluster-size: 2 }
    shows:
      workloads: { ledger: { delivered: 0 } }
  other_damage: any
