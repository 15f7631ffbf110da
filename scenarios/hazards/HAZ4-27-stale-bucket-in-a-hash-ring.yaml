# yaml-language-server: $schema=../scenario.schema.json
name: HAZ4-27-stale-bucket-in-a-hash-ring
description: >-
  HAZ4-27. A consistent-hash exchange distributes readings over two exchanges, and an operator deletes one of them. In
  RabbitMQ 4.3.0 to 4.3.5 its bucket stays in the ring (B4-18), so its share of the messages is confirmed and dropped.
  In 4.2 and 4.3.6, or after an unbind, the other exchange gets that share.

rabbitmq: "4.3.5"
nodes: [rabbit1]
exchanges:
  - { name: readings, type: x-consistent-hash }
  - { name: shard-1, type: fanout }
  - { name: shard-2, type: fanout }
queues: [{ name: store-1 }, { name: store-2 }]
bindings:
  - { source: readings, destination: shard-1, destination_type: exchange, routing_key: "1" }
  - { source: readings, destination: shard-2, destination_type: exchange, routing_key: "1" }
  - { source: shard-1, destination: store-1 }
  - { source: shard-2, destination: store-2 }

workloads:
  - { name: sensors, publish: { exchange: readings, routing_key: [north, east, south, west, roof, cellar], rate: 6/s, stop: 20s, confirms: true } }
  - { name: writer, consume: { queue: [store-1, store-2], prefetch: 10 } }

chaos:
  - { at: 8s, amqp: { exchange.delete: { exchange: shard-2 } } }
matrix:
  rabbitmq: ["4.2", "4.3.5"]

expect:
  hazard:
    id: HAZ4-27
    rule: B4-18
    cells: { rabbitmq: "4.3.5" }
  other_damage: any
