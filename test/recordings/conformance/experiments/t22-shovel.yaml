name: t22-shovel
description: "Shovels in each acknowledgement mode, over a link that fails beyond the heartbeat timeout."
nodes: { east1: { cluster: east }, west1: { cluster: west } }
queues:
  - { name: safe, durable: true, cluster: [east, west] }
  - { name: quick, durable: true, cluster: [east, west] }
  - { name: careless, durable: true, cluster: [east, west] }
  - { name: astray, durable: true }
parameters:
  - { component: shovel, name: safe, value: { src-uri: "amqp://", src-queue: safe, dest-uri: "amqp://west1?heartbeat=2", dest-queue: safe, ack-mode: on-confirm, reconnect-delay: 1 } }
  - { component: shovel, name: quick, value: { src-uri: "amqp://", src-queue: quick, dest-uri: "amqp://west1?heartbeat=2", dest-queue: quick, ack-mode: on-publish, reconnect-delay: 1 } }
  - { component: shovel, name: careless, value: { src-uri: "amqp://", src-queue: careless, dest-uri: "amqp://west1?heartbeat=2", dest-queue: careless, ack-mode: no-ack, reconnect-delay: 1 } }
  - { component: shovel, name: astray, value: { src-uri: "amqp://", src-queue: astray, dest-uri: "amqp://west1?heartbeat=2", dest-exchange: amq.direct, dest-exchange-key: nobody, ack-mode: on-confirm, reconnect-delay: 1 } }
workloads:
  - { name: shop, publish: { routing_key: [safe, quick, careless], via: east1, rate: 60/s, messages: 1080, start: 1s, confirms: true } }
  - { name: lost, publish: { routing_key: astray, via: east1, rate: 10/s, messages: 20, start: 1s, confirms: true } }
  - { name: office, consume: { queue: safe, via: west1, prefetch: 100, start: 500ms } }
chaos:
  - { at: 6s, cut: [east1, west1], for: 10s }
settle: 14s
