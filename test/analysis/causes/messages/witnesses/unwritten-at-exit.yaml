name: unwritten-at-exit
rabbitmq: "4.2"
nodes: [mq1]
queues: [{ name: jobs }]
workloads:
  - { name: script, publish: { routing_key: jobs, client: amqplib, messages: 5, exit: true } }
