# A reader keeps its segment file open, and finishes it after retention has deleted it.
name: k4-slow-reader-keeps-its-segment
rabbitmq: "4.2"
nodes: [ash, elm, oak]
queues:
  - { name: events, declare_on: ash, arguments: { x-queue-type: stream, x-stream-max-segment-size-bytes: 1000000, x-max-length-bytes: 1500000 } }
workloads:
  - { name: shop, publish: { routing_key: events, via: ash, start: 2s, rate: 40/s, messages: 230, body: 10000B, confirms: true } }
  - { name: audit, consume: { queue: events, via: ash, stop: 45s, prefetch: 1, processing_time: 150ms, arguments: { x-stream-offset: first } } }
settle: 3s
