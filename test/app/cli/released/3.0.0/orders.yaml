name: orders
rabbitmq: "4.2"
nodes: [mq1, mq2, mq3]
queues: [{ name: jobs, type: quorum }]
workloads:
  - { name: shop, publish: { routing_key: jobs, via: [mq1, mq2, mq3], rate: 2/s, stop: 10s, confirms: true, republish_unconfirmed: true } }
  - { name: worker, consume: { queue: jobs, via: [mq2, mq3, mq1], prefetch: 10 } }
chaos:
  - { at: 4300ms, kill: mq1, for: 3s }
seeds: 1
expect: { lost: 0 }
