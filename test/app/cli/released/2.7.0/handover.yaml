name: handover
rabbitmq: "4.2"
nodes: [mq]
queues: [{ name: parcels }]
workloads:
  - { name: counter, publish: { routing_key: parcels, rate: 1/s, stop: 40s, confirms: true } }
  - { name: blue, consume: { queue: parcels, prefetch: 10, stop: 5s } }
  - { name: green, consume: { queue: parcels, prefetch: 10, start: 20s } }
