name: dead-letter-ignored
rabbitmq: "3.10"
nodes: [mq1]
queues:
  - { name: jobs, arguments: { x-message-ttl: 100, x-dead-letter-exchange: "", x-dead-letter-routing-key: log } }
  - { name: log, type: stream }
workloads: [{ name: web, publish: { routing_key: jobs, messages: 5, start: 2s, confirms: true } }]
