name: surplus
rabbitmq: "4.2"
nodes: [mq1, mq2, mq3]
queues: [{ name: orders, type: quorum, declare_on: mq1 }, { name: labels, declare_on: mq1 }]
workloads:
  - { name: shop, publish: { routing_key: orders, via: [mq3, mq1], rate: 1/s, stop: 18s, confirms: true, buffer: outbox, watchdog: 10s } }
  - { name: packer, service: { queue: orders, via: mq1, publish: { routing_key: labels, confirms: true } } }
  - { name: printer, consume: { queue: labels, via: mq1, ack: auto } }
chaos:
  - { at: 3s, partition: [mq3], for: 20s }
  - { at: 22s, freeze_client: printer, for: 20s }
  - { at: 40s, crash: printer, for: 1s }
