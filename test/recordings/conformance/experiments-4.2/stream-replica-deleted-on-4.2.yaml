name: stream-replica-deleted-on-4.2
description: A running replica of a stream is deleted, with one consumer on each node.
rabbitmq: "4.2"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: events, declare_on: rabbit1, arguments: { x-queue-type: stream } }
workloads:
  - { name: shop, publish: { routing_key: events, via: rabbit1, rate: 5/s, stop: 20s, confirms: true } }
  - { name: audit, consume: { queue: events, via: rabbit1, prefetch: 100, arguments: { x-stream-offset: first } } }
  - { name: ledger, consume: { queue: events, via: rabbit2, prefetch: 100, arguments: { x-stream-offset: first } } }
  - { name: archive, consume: { queue: events, via: rabbit3, prefetch: 100, arguments: { x-stream-offset: first } } }
chaos:
  - { at: 5s, rabbitmq-streams: delete_replica events rabbit@rabbit3, on: rabbit1 }
settle: 3s
