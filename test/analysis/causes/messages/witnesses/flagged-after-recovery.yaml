name: flagged-after-recovery
rabbitmq: "3.13"
nodes: [mq1, mq2]
queues: [{ name: jobs, declare_on: mq1 }]
workloads:
  - { name: shop, publish: { routing_key: jobs, via: mq1, messages: 6, confirms: true } }
  - { name: worker, consume: { queue: jobs, via: mq2, start: 20s } }
chaos: [{ at: 3s, kill: mq1, for: 2s }]
