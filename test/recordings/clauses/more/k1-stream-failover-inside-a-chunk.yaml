# A failover closes the file that a reader in the middle of a chunk still uses, so its channel crashes.
# This needs chunks of several messages, which the transaction should produce.
name: k1-stream-failover-inside-a-chunk
rabbitmq: "4.2"
nodes: [ash, elm, oak]
queues:
  - { name: events, declare_on: elm, arguments: { x-queue-type: stream } }
workloads:
  - { name: importer, publish: { routing_key: events, via: elm, messages: 200, body: 3000B, transaction: 200 } }
  - { name: audit, consume: { queue: events, via: ash, start: 4s, stop: 50s, prefetch: 1, processing_time: 100ms, arguments: { x-stream-offset: first } } }
  - { name: ledger, consume: { queue: events, via: oak, start: 6s, stop: 50s, prefetch: 1, processing_time: 100ms, arguments: { x-stream-offset: first } } }
  - { name: search, consume: { queue: events, via: ash, start: 8s, stop: 50s, prefetch: 1, processing_time: 100ms, arguments: { x-stream-offset: first } } }
chaos:
  - { at: 14s, kill: elm }
settle: 3s
