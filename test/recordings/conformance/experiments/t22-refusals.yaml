name: t22-refusals
description: "The broker's error texts for 403, 404, 405, 406 and an oversized message."
nodes: [rabbit1]
config: { max_message_size: 2000 }
exchanges:
  - { name: inner, type: fanout, durable: true, internal: true }
  - { name: gone, type: fanout, durable: true }
queues:
  - { name: work, durable: true, arguments: { x-max-length: 1000 } }
  - { name: elected, durable: true, arguments: { x-queue-type: quorum } }
  - { name: doomed, durable: true }
workloads:
  - { name: owner, consume: { queue: private, declare: { exclusive: true }, start: 200ms } }
  - { name: reader, consume: { queue: doomed, resubscribe: false, start: 200ms } }
  - { name: lost, consume: { queue: doomed, start: 9s, reconnect: never } }
  - { name: global, consume: { queue: elected, global_prefetch: 10, start: 200ms, reconnect: never } }
  - { name: heavy, publish: { routing_key: work, rate: 20/s, messages: 5, body: 2001B, start: 9s, stop: 10s, reconnect: never, confirms: true } }
  - { name: astray, publish: { exchange: gone, routing_key: work, rate: 1/s, messages: 1, start: 2s, reconnect: never, confirms: true } }
  - { name: intruder, publish: { exchange: inner, rate: 1/s, messages: 1, start: 1s, reconnect: never, confirms: true } }
chaos:
  - { at: 500ms, amqp: { exchange.delete: { exchange: gone } } }
  - { at: 1s, amqp: { queue.declare: { queue: nobody, passive: true } } }
  - { at: 1500ms, amqp: { queue.bind: { queue: work, exchange: nowhere } } }
  - { at: 2s, amqp: { queue.bind: { queue: nowhere, exchange: inner } } }
  - { at: 2500ms, amqp: { queue.declare: { queue: private, passive: true } } }
  - { at: 3s, amqp: { queue.declare: { queue: work, durable: false } } }
  - { at: 3500ms, amqp: { queue.declare: { queue: work, durable: true, arguments: { x-max-length: 1001 } } } }
  - { at: 4s, amqp: { queue.declare: { queue: other, arguments: { x-message-ttl: -1 } } } }
  - { at: 4500ms, amqp: { queue.declare: { queue: other, arguments: { x-overflow: nonsense } } } }
  - { at: 5s, amqp: { queue.declare: { queue: elected, durable: true } } }
  - { at: 5500ms, amqp: { queue.declare: { queue: other, durable: false, arguments: { x-queue-type: quorum } } } }
  - { at: 6s, amqp: { exchange.declare: { exchange: amq.mine, type: direct } } }
  - { at: 6500ms, amqp: { exchange.declare: { exchange: inner, type: topic, durable: true } } }
  - { at: 7s, amqp: { exchange.delete: { exchange: amq.direct } } }
  - { at: 7500ms, amqp: { queue.delete: { queue: doomed, if_unused: true } } }
  - { at: 8s, amqp: { queue.delete: { queue: doomed } } }
  - { at: 8500ms, amqp: { basic.get: { queue: nobody } } }
settle: 3s
