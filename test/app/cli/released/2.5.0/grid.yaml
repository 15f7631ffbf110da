name: grid
rabbitmq: "4.2"
nodes: [mq1, mq2, mq3]
queues: [{ name: scans, type: stream }]
workloads:
  - { name: gate, publish: { routing_key: scans, via: [mq1, mq2, mq3], rate: 1/s, stop: 20s, confirms: true, buffer: outbox, watchdog: 10s } }
  - { name: tracker, consume: { queue: scans, via: [mq2, mq3, mq1], prefetch: 5, track_offset: true, watchdog: 20s } }
  - { name: archive, consume: { queue: scans, via: [mq3, mq1, mq2], prefetch: 5, track_offset: true, watchdog: 20s } }
expect: { survives: any_node, accept: [stalled_stream_client] }
