name: failover
rabbitmq: "4.2"
nodes: [mq1, mq2, mq3]
net_ticktime: 8s
queues: [{ name: forms, type: quorum }]
workloads:
  - { name: desk, publish: { routing_key: forms, via: [mq1, mq2, mq3], rate: 2/s, stop: 10s, confirms: true, buffer: outbox } }
  - { name: clerk, consume: { queue: forms, via: [mq1, mq2, mq3], prefetch: 5 } }
chaos: [{ at: 3s, kill: mq1, for: 4s }]
expect:
  strict: true
  allow: [idle_fault, idle_binding]
  outage: "< 30s"
  duplicates: any
  work: { gone: 0, unfinished: 0, parked: 0, refused: 0, total: ">= 10", by_consumer: { clerk: { gone: 0, processed_repeatedly: "<= 5" } } }
