name: half-open
rabbitmq: "4.2"
nodes: [mq1]
queues: [{ name: held }, { name: fired }, { name: single, arguments: { x-single-active-consumer: true } }]
workloads:
  - { name: to-held, publish: { routing_key: held, rate: 2/s, stop: 40s, confirms: true } }
  - { name: to-fired, publish: { routing_key: fired, rate: 2/s, stop: 40s, confirms: true } }
  - { name: to-single, publish: { routing_key: single, rate: 2/s, stop: 40s, confirms: true } }
  - { name: careful, consume: { queue: held, prefetch: 5, heartbeat: 10s } }
  - { name: hasty, consume: { queue: fired, ack: auto, heartbeat: 10s } }
  - { name: alone, consume: { queue: single, prefetch: 5, heartbeat: 10s } }
chaos:
  - { at: 7250ms, half_open: [careful, hasty, alone] }
settle: 10s
