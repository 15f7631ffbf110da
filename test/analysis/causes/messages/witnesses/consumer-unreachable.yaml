name: consumer-unreachable
rabbitmq: "3.12"
nodes: [a, b, c]
net_ticktime: 4s
queues: [{ name: mail, declare_on: a, backlog: 8 }]
workloads:
  - { name: far, consume: { queue: mail, via: c, prefetch: 2, processing_time: 20s } }
  - { name: near, consume: { queue: mail, via: a, start: 15s } }
chaos: [{ at: 2s, partition: [c], for: 60s }]
