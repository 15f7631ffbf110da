name: exclusive-queue-deleted
rabbitmq: "3.13"
nodes: [mq1]
workloads:
  - { name: web, publish: { routing_key: jobs, via: mq1, rate: 5/s, stop: 5s, start: 1s, confirms: true } }
  - { name: worker, consume: { queue: jobs, prefetch: 1, processing_time: 1s, declare: { exclusive: true } } }
chaos:
  - { at: 3s, kill_client: worker }
