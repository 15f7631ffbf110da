name: readers
rabbitmq: "4.2"
nodes: [mq1, mq2, mq3]
queues: [{ name: scans, type: stream }]
workloads:
  - { name: gate, publish: { routing_key: scans, via: mq1, rate: 1/s, stop: 30s, confirms: true } }
  - { name: tracker, consume: { queue: scans, via: mq2, prefetch: 5, track_offset: true } }
  - { name: archive, consume: { queue: scans, via: mq3, prefetch: 5, track_offset: true } }
chaos: [{ at: 5s, kill: mq3, for: 10s }]
expect: { lost: 0 }
