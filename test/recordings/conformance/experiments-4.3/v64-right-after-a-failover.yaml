name: v64-right-after-a-failover
description: "Reads, purges, declarations and deletions 0.1 s after the leader of two quorum queues is killed."
rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
metadata_leader: rabbit2
queues:
  - { name: a, declare_on: rabbit1, arguments: { x-queue-type: quorum } }
  - { name: b, declare_on: rabbit1, arguments: { x-queue-type: quorum } }
  - { name: c, declare_on: rabbit1, arguments: { x-queue-type: quorum } }
workloads:
  - { name: pa, publish: { exchange: "", routing_key: a, via: rabbit2, rate: 10/s, start: 1s, stop: 25s, confirms: true } }
  - { name: pb, publish: { exchange: "", routing_key: b, via: rabbit3, rate: 10/s, start: 1s, stop: 25s, confirms: true } }
  - { name: pc, publish: { exchange: "", routing_key: c, via: rabbit3, rate: 10/s, start: 1s, stop: 25s, confirms: true, mandatory: true } }
chaos:
  - { at: 8s, kill: rabbit1 }
  - { at: 8050ms, amqp: { basic.get: { queue: a } }, via: rabbit2 }
  - { at: 8050ms, amqp: { queue.purge: { queue: b } }, via: rabbit3 }
  - { at: 14s, amqp: { basic.get: { queue: a } }, via: rabbit2 }
  - { at: 15s, amqp: { queue.purge: { queue: b } }, via: rabbit3 }
  - { at: 17s, amqp: { queue.delete: { queue: c } }, via: rabbit2 }
  - { at: 20s, start: rabbit1 }
settle: 12s
