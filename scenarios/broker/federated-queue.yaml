# yaml-language-server: $schema=../scenario.schema.json
name: federated-queue
description: >-
  Queue `orders` in west is federated with east (BRK-55). Messages are published in east, and stay there until a
  consumer in west is idle, at which point the federation link fetches them. Local consumers in east take precedence,
  because the link has the lowest priority, and the flow stops when the consumer in west does. Each message is only ever
  in one of the two queues, so there are no duplicates.
rabbitmq: "3.10"
nodes:
  east1: { cluster: east }
  west1: { cluster: west }
links:
  - { between: [east1, west1], latency: 40ms }
queues:
  - { name: orders, cluster: [east, west] }
policies:
  - { name: federated, pattern: "^orders$", apply-to: queues, definition: { federation-upstream: east }, cluster: west }
parameters:
  - { component: federation-upstream, name: east, cluster: west, value: { uri: "amqp://east1", prefetch-count: 50 } }

workloads:
  - { name: till, publish: { routing_key: orders, via: east1, rate: 100/s, messages: 3000, start: 1s, stop: 35s, confirms: true } }
  - { name: west, consume: { queue: orders, via: west1, prefetch: 10, processing_time: 5ms, start: 5s, stop: 25s } }
  - { name: east, consume: { queue: orders, via: east1, prefetch: 10, processing_time: 5ms, start: 15s, stop: 20s } }
settle: 5s

expect:
  messages: { confirmed: 3000, confirmed_lost: 0, duplicated: 0 }
  at:
    - { time: 4900ms, queues: { orders@west: { messages_ready: 0 }, orders: { messages_ready: { min: 380 } } } }
    - { time: 14s, queues: { orders: { messages_ready: { max: 10 } } } }
    - { time: 30s, queues: { orders@west: { messages_ready: { max: 60 } }, orders: { messages_ready: { min: 400 } } } }
  workloads:
    west: { delivered: { min: 1500 } }
    east: { delivered: { min: 400 } }
  other_damage: any
