name: blocked-to-the-end
description: The short heartbeat lets the blocked connection notice that its client has left (NET-32).
rabbitmq: '3.13'
nodes: [rabbit1, rabbit2, rabbit3]
queues: [{ name: orders, type: quorum }]
workloads:
  - { name: shop, publish: { routing_key: orders, rate: 1/s, confirms: true, heartbeat: 1s } }
chaos:
  - { at: 5s, fill_memory: rabbit1 }
settle: 20s
