name: t22-shovel-restarts
description: "A shovel's node shuts down gracefully, then its destination is killed and restarted."
nodes: { east1: { cluster: east }, east2: { cluster: east }, west1: { cluster: west } }
net_ticktime: 15s
policies:
  - { name: ha-all, pattern: "^orders$", definition: { ha-mode: all, ha-sync-mode: automatic }, cluster: east }
queues:
  - { name: orders, durable: true, cluster: [east, west] }
parameters:
  - { component: shovel, name: west, value: { src-uri: "amqp://", src-queue: orders, dest-uri: "amqp://west1", dest-queue: orders, ack-mode: on-confirm, reconnect-delay: 1 } }
workloads:
  - { name: shop, publish: { routing_key: orders, via: [east2, east1], rate: 20/s, messages: 500, start: 1s, confirms: true, republish_unconfirmed: true } }
chaos:
  - { at: 5s, rabbitmqctl: stop_app, on: east1 }
  - { at: 14s, kill: west1 }
  - { at: 16s, start: west1 }
settle: 24s
