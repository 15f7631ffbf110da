name: other-side
rabbitmq: "3.13"
nodes: [mq1, mq2, mq3]
net_ticktime: 4s
policies: [{ name: ha, pattern: jobs, definition: { ha-mode: all } }]
queues: [{ name: jobs, declare_on: mq1 }]
workloads:
  - { name: web, publish: { routing_key: jobs, via: mq3, rate: 5/s, stop: 20s, confirms: true } }
  - { name: worker, consume: { queue: jobs, via: mq1 } }
chaos:
  - { at: 2s, partition: [mq3] }
  - { at: 22s, kill: mq3 }
