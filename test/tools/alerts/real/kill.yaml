name: kill
description: One of three nodes is killed for three minutes. A classic queue and a replica of a quorum queue are on this node.
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 10s
queues:
  - { name: orders, type: quorum, declare_on: rabbit1 }
  - { name: mails, durable: true, declare_on: rabbit2 }
workloads:
  - { name: shop, publish: { routing_key: orders, via: rabbit1, rate: 5/s, stop: 7m, confirms: true } }
  - { name: warehouse, consume: { queue: orders, via: rabbit1, prefetch: 10 } }
  - { name: letters, publish: { routing_key: mails, via: rabbit3, rate: 5/s, stop: 7m, confirms: true } }
  - { name: postman, consume: { queue: mails, via: rabbit3, prefetch: 10 } }
chaos:
  - { at: 150s, kill: rabbit2 }
  - { at: 330s, start: rabbit2 }
settle: 1s
