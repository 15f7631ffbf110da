# yaml-language-server: $schema=../scenario.schema.json
name: temporary-queue
description: >-
  Two screens subscribe to a fanout exchange, each with its own queue. The first queue is exclusive, so when that screen
  loses its connection, the queue is deleted and the screen misses everything until it is back. The second queue is
  durable and keeps its messages. Both screens redeclare and rebind on reconnecting, which has no effect on the durable
  queue.
rabbitmq: "3.10"
nodes: [rabbit1, rabbit2]
exchanges:
  - { name: prices, type: fanout, durable: true }

workloads:
  - { name: ticker, publish: { exchange: prices, via: rabbit1, rate: 20/s, messages: 600, start: 3s, confirms: true } }
  - { name: temporary, consume: { queue: screen, via: rabbit2, reconnect: 5s, processing_time: 60ms, prefetch: 10, declare: { exclusive: true }, bind: [{ exchange: prices }] } }
  - { name: permanent, consume: { queue: kept, via: rabbit2, reconnect: 5s, prefetch: 10, declare: { durable: true }, bind: [{ exchange: prices }] } }

chaos:
  - { at: 15s, kill_client: [temporary, permanent] }
settle: 40s

expect:
  messages: { published: 600, confirmed: 600, confirmed_lost: 0 }
  workloads:
    permanent: { delivered_unique: 600 }
    temporary: { delivered_unique: { min: 350, max: 480 } }
  at:
    - { time: 14s, queues: { screen: { messages_ready: { min: 10 } }, kept: { messages_ready: 0 } } }
    - { time: 17s, queues: { screen: absent, kept: { messages_ready: { min: 20 } } }, clients: { temporary: disconnected } }
    - { time: 50s, queues: { screen: { state: running }, kept: { messages_ready: 0 } }, clients: { temporary: connected, permanent: connected } }
  other_damage: any
