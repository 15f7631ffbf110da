name: dead-letter-unflushed-by-process
rabbitmq: "3.10"
nodes: [mq1]
queues:
  - { name: jobs, arguments: { x-message-ttl: 500, x-dead-letter-exchange: "", x-dead-letter-routing-key: dead } }
  - { name: dead }
workloads:
  - { name: web, publish: { routing_key: jobs, via: mq1, rate: 100/s, stop: 2s, confirms: true } }
chaos:
  - { at: 1500ms, crash_queue: { queue: dead, on: mq1 } }
