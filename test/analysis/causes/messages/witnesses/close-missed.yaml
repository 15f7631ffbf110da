name: close-missed
description: Without confirms, php-amqp never reads that the broker closes its connection (CLI-31).
rabbitmq: '4.2'
nodes: [rabbit1]
queues: [{ name: orders }]
workloads:
  - { name: shop, publish: { routing_key: orders, client: symfony, rate: 1/s, stop: 40s } }
chaos:
  - { at: 2s, rabbitmqctl: close_all_connections maintenance }
