name: t24-definitions-diverge
description: "ignore: both sides of a partition change definitions, then the minority restarts."
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 5s
exchanges:
  - { name: orders, type: direct, durable: true }
queues:
  - { name: kept, durable: true, declare_on: rabbit2 }
  - { name: doomed, durable: true, declare_on: rabbit1 }
  - { name: theirs, durable: true, declare_on: rabbit3 }
bindings:
  - { source: orders, destination: kept, routing_key: new }
workloads:
  - { name: pub1, publish: { exchange: orders, routing_key: new, via: rabbit1, rate: 20/s, start: 1s, stop: 48s, confirms: true, mandatory: true } }
  - { name: pub2, publish: { exchange: orders, routing_key: new, via: rabbit2, rate: 20/s, start: 1s, stop: 48s, confirms: true, mandatory: true } }
chaos:
  - { at: 6s, partition: [[rabbit1], [rabbit2, rabbit3]], for: 18s }
  - { at: 15s, amqp: { queue.declare: { queue: both, durable: true } }, via: rabbit1 }
  - { at: 15500ms, amqp: { queue.declare: { queue: both, durable: true } }, via: rabbit2 }
  - { at: 16s, amqp: { queue.bind: { queue: both, exchange: orders, routing_key: new } }, via: rabbit1 }
  - { at: 16500ms, amqp: { queue.delete: { queue: doomed } }, via: rabbit1 }
  - { at: 17s, amqp: { queue.delete: { queue: theirs } }, via: rabbit2 }
  - { at: 17500ms, amqp: { queue.declare: { queue: theirs, durable: true } }, via: rabbit1 }
  - { at: 18s, amqp: { queue.declare: { queue: doomed, durable: true } }, via: rabbit3 }
  - { at: 30s, amqp: { queue.declare: { queue: both, passive: true } }, via: rabbit1 }
  - { at: 30500ms, amqp: { queue.declare: { queue: both, passive: true } }, via: rabbit3 }
  - { at: 32s, rabbitmqctl: stop_app, on: rabbit1 }
  - { at: 36s, rabbitmqctl: start_app, on: rabbit1 }
  - { at: 45s, amqp: { queue.declare: { queue: both, passive: true } }, via: rabbit1 }
  - { at: 45500ms, amqp: { queue.declare: { queue: doomed, passive: true } }, via: rabbit1 }
  - { at: 46s, amqp: { queue.declare: { queue: theirs, passive: true } }, via: rabbit3 }
settle: 8s
