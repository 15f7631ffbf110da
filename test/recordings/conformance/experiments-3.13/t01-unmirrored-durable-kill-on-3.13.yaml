name: t01-unmirrored-durable-kill-on-3.13
description: "The node of a durable queue with persistent messages is killed and restarted."
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 5s
queues:
  - { name: q, durable: true, declare_on: rabbit2 }
workloads:
  - { name: pub1, publish: { exchange: "", routing_key: q, via: rabbit1, rate: 50/s, start: 1s, stop: 28s, confirms: true, mandatory: true, persistent: true } }
  - { name: con1, consume: { queue: q, via: rabbit3, prefetch: 10, ack: manual, processing_time: 25ms, start: 3s, reconnect: 1s } }
chaos:
  - { at: 8s, kill: rabbit2 }
  - { at: 10s, amqp: { queue.declare: { queue: q, passive: true } }, via: rabbit1 }
  - { at: 11s, amqp: { queue.declare: { queue: q, durable: true } }, via: rabbit3 }
  - { at: 12s, amqp: { basic.get: { queue: q } }, via: rabbit1 }
  - { at: 13s, amqp: { queue.delete: { queue: q2 } }, via: rabbit1 }
  - { at: 16s, start: rabbit2 }
  - { at: 27s, amqp: { queue.declare: { queue: q, passive: true } }, via: rabbit1 }
settle: 20s
