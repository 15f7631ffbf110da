name: v63-declared-while-a-node-is-down
description: "A quorum queue and a stream are declared while a node is down; it returns, and another member is killed."
rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
metadata_leader: rabbit2
workloads:
  - { name: j, publish: { exchange: "", routing_key: jobs, via: rabbit2, rate: 10/s, start: 13s, stop: 50s, confirms: true, mandatory: true } }
  - { name: l, publish: { exchange: "", routing_key: log, via: rabbit2, rate: 10/s, start: 13s, stop: 50s, confirms: true, mandatory: true } }
  - { name: jcon, consume: { queue: jobs, via: rabbit2, prefetch: 10, ack: manual, processing_time: 5ms, start: 14s } }
  - { name: lcon, consume: { queue: log, via: rabbit2, prefetch: 50, ack: manual, start: 14s, arguments: { x-stream-offset: first } } }
chaos:
  - { at: 6s, kill: rabbit1 }
  - { at: 9s, amqp: { queue.declare: { queue: jobs, durable: true, arguments: { x-queue-type: quorum } } }, via: rabbit3 }
  - { at: 9s, amqp: { queue.declare: { queue: log, durable: true, arguments: { x-queue-type: stream } } }, via: rabbit2 }
  - { at: 18s, start: rabbit1 }
  - { at: 38s, kill: rabbit3 }
settle: 12s
