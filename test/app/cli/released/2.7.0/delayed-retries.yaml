name: delayed-retries
rabbitmq: "4.2"
nodes: [mq]
queues: [{ name: parcels }, { name: labels }]
workloads:
  - { name: counter, publish: { routing_key: parcels, rate: 1/s, stop: 40s, confirms: true } }
  - { name: sorter, service: { queue: parcels, prefetch: 10, retry: { mode: delay_queue, attempts: unlimited, delay: 3s }, publish: { routing_key: labels, confirms: true } } }
  - { name: printer, consume: { queue: labels, prefetch: 10 } }
chaos:
  - { at: 5s, dependency_down: sorter, for: 20s }
