name: t22-frozen-destination
description: "Shovels in each acknowledgement mode, whose destination freezes beyond the heartbeat timeout."
nodes: { east1: { cluster: east }, west1: { cluster: west } }
queues:
  - { name: safe, durable: true, cluster: [east, west] }
  - { name: quick, durable: true, cluster: [east, west] }
  - { name: careless, durable: true, cluster: [east, west] }
parameters:
  - { component: shovel, name: safe, value: { src-uri: "amqp://", src-queue: safe, dest-uri: "amqp://west1?heartbeat=2", dest-queue: safe, ack-mode: on-confirm, reconnect-delay: 1 } }
  - { component: shovel, name: quick, value: { src-uri: "amqp://", src-queue: quick, dest-uri: "amqp://west1?heartbeat=2", dest-queue: quick, ack-mode: on-publish, reconnect-delay: 1 } }
  - { component: shovel, name: careless, value: { src-uri: "amqp://", src-queue: careless, dest-uri: "amqp://west1?heartbeat=2", dest-queue: careless, ack-mode: no-ack, reconnect-delay: 1 } }
workloads:
  - { name: shop, publish: { routing_key: [safe, quick, careless], via: east1, rate: 150/s, messages: 1500, start: 1s, confirms: true } }
chaos:
  - { at: 4s, freeze: west1, for: 10s }
settle: 10s
