name: writer-of-the-past
rabbitmq: "3.13"
nodes: [mq1, mq2, mq3]
net_ticktime: 4s
queues: [{ name: jobs, declare_on: mq1, type: stream }]
workloads:
  - { name: web, publish: { routing_key: jobs, via: mq2, rate: 2/s, stop: 30s, confirms: true } }
chaos:
  - { at: 2s, partition: [mq2], for: 15s }
  - { at: 8s, kill: mq1, for: 3s }
settle: 20s
