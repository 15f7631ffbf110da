name: alarm
description: One of three nodes has a memory alarm for three minutes.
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
  - { at: 150s, rabbitmqctl: set_vm_memory_high_watermark absolute 1MB, on: rabbit2 }
  - { at: 330s, rabbitmqctl: set_vm_memory_high_watermark absolute 2GB, on: rabbit2 }
settle: 1s
