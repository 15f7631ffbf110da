name: unconfirmed-at-end
rabbitmq: "3.13"
nodes: [mq1, mq2]
queues: [{ name: jobs, declare_on: mq1 }]
workloads:
  - { name: web, publish: { routing_key: jobs, via: mq2, rate: 200/s, stop: 6s, heartbeat: 2s } }
chaos:
  - { at: 1s, freeze: mq1 }
settle: 2s
