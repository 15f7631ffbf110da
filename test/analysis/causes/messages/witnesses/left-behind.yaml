name: left-behind
rabbitmq: "3.13"
nodes: [mq1, mq2, mq3]
net_ticktime: 4s
queues: [{ name: log, type: stream, declare_on: mq1 }]
workloads: [{ name: web, publish: { routing_key: log, via: mq1, rate: 5/s, stop: 5s } }]
chaos: [{ at: 2s, partition: [mq1], for: 25s }]
settle: 30s
