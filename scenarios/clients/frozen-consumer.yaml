# yaml-language-server: $schema=../scenario.schema.json
name: frozen-consumer
description: >-
  A consumer with automatic acks and no prefetch stops reading, as in a long garbage collection or in a debugger. Its
  kernel keeps answering. The broker sends the consumer its share until the sockets are full, at some 4 MB, and 200
  messages beyond that (BRK-27). Then the other consumer gets everything. After two heartbeats without a sign of life
  the broker closes the connection, and the buffered messages are lost. These are some 4,000 messages of 1 kB, less than
  half of all that were published (HAZ-20).

nodes: [rabbit1]
config: { heartbeat: 20 }
queues:
  - { name: orders, durable: true }

workloads:
  - { name: quick, consume: { queue: orders, ack: auto } }
  - { name: stuck, consume: { queue: orders, ack: auto, reconnect: never } }
  - { name: shop, publish: { routing_key: orders, rate: 500/s, start: 1s, stop: 50s, confirms: true, body: 1kB } }

chaos:
  - { at: 5s, freeze_client: stuck }
settle: 5s

expect:
  messages: { confirmed_lost: { min: 3700, max: 4600 }, unconfirmed_lost: 0 }
  workloads:
    quick: { delivered: { min: 18000 } }
