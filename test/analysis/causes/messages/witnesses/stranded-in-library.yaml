name: stranded-in-library
rabbitmq: "4.2"
nodes: [a]
queues: [{ name: jobs }]
workloads:
  - { name: shop, publish: { protocol: amqp10, address: /queues/jobs, rate: 1000/s, stop: 6s } }
  - { name: worker, consume: { queue: jobs } }
chaos: [{ at: 1s, fill_memory: a, for: 3s }]
