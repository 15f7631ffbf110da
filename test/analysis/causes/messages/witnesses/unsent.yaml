name: unsent
rabbitmq: "3.13"
nodes: [mq1, mq2]
queues: [{ name: jobs, declare_on: mq1 }]
workloads:
  - { name: web, publish: { routing_key: jobs, via: mq2, rate: 2/s, stop: 6s } }
chaos:
  - { at: 2s, freeze: mq2 }
settle: 2s
