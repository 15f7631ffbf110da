name: stream-without-record
rabbitmq: "3.13"
nodes: [mq1, mq2, mq3]
queues: [{ name: jobs, declare_on: mq1, type: stream }]
workloads:
  - { name: web, publish: { routing_key: jobs, via: mq1, rate: 2/s, stop: 40s, confirms: true } }
chaos:
  - { at: 2s, kill: [mq2, mq3] }
  - { at: 3s, rabbitmqctl: stop, on: mq1 }
  - { at: 8s, start: mq1 }
settle: 10s
