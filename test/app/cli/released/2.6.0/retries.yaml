name: retries
rabbitmq: "4.2"
nodes: [mq1]
queues:
  - { name: mails }
  - { name: later, arguments: { x-message-ttl: 10000, x-dead-letter-exchange: "", x-dead-letter-routing-key: mails } }
workloads:
  - { name: signup, publish: { routing_key: mails, rate: 1/s, stop: 10s, confirms: true } }
  - { name: mailer, consume: { queue: mails, prefetch: 5, retry: { queue: later, attempts: 6 } } }
chaos: [{ at: 3s, dependency_down: mailer, for: 30s }]
