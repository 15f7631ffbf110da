name: v38-deleted-during-a-cut
description: "The majority purges, deletes and declares queues during a 28 s partition."
rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 5s
queues:
  - { name: purged, declare_on: rabbit1, arguments: { x-queue-type: quorum } }
  - { name: gone, declare_on: rabbit1, arguments: { x-queue-type: quorum } }
  - { name: c1, declare_on: rabbit1 }
  - { name: c3, declare_on: rabbit3 }
workloads:
  - { name: a, publish: { exchange: "", routing_key: purged, via: rabbit1, rate: 10/s, start: 1s, stop: 52s, confirms: true } }
  - { name: b, publish: { exchange: "", routing_key: gone, via: rabbit3, rate: 10/s, start: 1s, stop: 52s, confirms: true, mandatory: true } }
  - { name: c, publish: { exchange: "", routing_key: c1, via: rabbit3, rate: 10/s, start: 1s, stop: 52s, confirms: true, mandatory: true } }
  - { name: d, publish: { exchange: "", routing_key: c3, via: rabbit3, rate: 10/s, start: 1s, stop: 52s, confirms: true, mandatory: true } }
  - { name: bcon, consume: { queue: gone, via: rabbit3, prefetch: 5, ack: manual, start: 30s } }
chaos:
  - { at: 6s, partition: [[rabbit1, rabbit2], [rabbit3]], for: 28s }
  - { at: 18s, amqp: { queue.purge: { queue: purged } }, via: rabbit1 }
  - { at: 19s, amqp: { queue.delete: { queue: gone } }, via: rabbit1 }
  - { at: 20s, amqp: { queue.delete: { queue: c1 } }, via: rabbit2 }
  - { at: 21s, amqp: { queue.delete: { queue: c3 } }, via: rabbit2 }
  - { at: 21s, amqp: { queue.purge: { queue: c3 } }, via: rabbit3 }
  - { at: 42s, amqp: { queue.declare: { queue: gone, durable: true, arguments: { x-queue-type: quorum } } }, via: rabbit2 }
  - { at: 43s, amqp: { queue.declare: { queue: c3, passive: true } }, via: rabbit3 }
settle: 10s
