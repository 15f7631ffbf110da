name: dead-letter-unflushed
rabbitmq: "3.10"
nodes: [mq1, mq2]
queues:
  - { name: jobs, declare_on: mq1, arguments: { x-message-ttl: 500, x-dead-letter-exchange: "", x-dead-letter-routing-key: dead } }
  - { name: dead, declare_on: mq2 }
workloads: [{ name: web, publish: { routing_key: jobs, via: mq1, rate: 200/s, start: 1s, stop: 1.5s, confirms: true } }]
chaos: [{ at: 2.01s, power_off: mq2 }, { at: 5s, start: mq2 }]
