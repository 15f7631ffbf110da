name: queue-went-with-node
rabbitmq: "3.13"
nodes: [mq1, mq2]
links: [{ between: all, latency: 100ms }]
queues: [{ name: jobs, declare_on: mq1, durable: false }]
workloads:
  - { name: web, publish: { routing_key: jobs, via: mq2, rate: 20/s, stop: 5s, confirms: true } }
chaos:
  - { at: 3s, kill: mq1 }
