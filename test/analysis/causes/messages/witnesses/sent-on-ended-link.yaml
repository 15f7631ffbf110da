name: sent-on-ended-link
description: The exchange of an AMQP 1.0 sender is deleted while messages are on their way to the node (A1-6).
rabbitmq: '4.2'
nodes: [rabbit1]
links: [{ between: all, clients: { latency: 20ms } }]
exchanges: [{ name: scans, type: fanout }]
queues: [{ name: parcels }]
bindings: [{ source: scans, destination: parcels }]
workloads:
  - { name: gate, publish: { protocol: amqp10, address: /exchanges/scans/door, rate: 100/s, stop: 3s } }
chaos:
  - { at: 2s, amqp: { exchange.delete: { exchange: scans } } }
