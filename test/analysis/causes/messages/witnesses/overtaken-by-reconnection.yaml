name: overtaken-by-reconnection
rabbitmq: "3.13"
nodes: [mq1, mq2]
queues: [{ name: jobs, declare_on: mq1 }]
workloads:
  - { name: web, publish: { routing_key: jobs, via: [mq2, mq1], rate: 5/s, stop: 5s, reconnect: 100ms } }
  - { name: worker, consume: { queue: jobs, via: mq1 } }
chaos:
  - { at: 1s, cut: [mq1, mq2], for: 3s }
  - { at: 2s, kill_client: web }
