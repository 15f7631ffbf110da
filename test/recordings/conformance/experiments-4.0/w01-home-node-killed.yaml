name: w01-home-node-killed
description: "A classic queue's node is killed and restarted; its mirroring policy has no effect on 4.0."
rabbitmq: "4.0"
nodes: [rabbit1, rabbit2, rabbit3]
queues: [{ name: orders, declare_on: rabbit1 }]
workloads:
  - { name: shop, publish: { routing_key: orders, via: rabbit2, rate: 20/s, stop: 40s, confirms: true } }
  - { name: warehouse, consume: { queue: orders, via: rabbit3, prefetch: 10 } }
chaos:
  - { at: 8s, kill: rabbit1 }
  - { at: 15s, start: rabbit1 }
settle: 10s
