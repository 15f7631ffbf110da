name: labels
rabbitmq: "4.2"
nodes: [mq1, mq2, mq3]
net_ticktime: 8s
queues: [{ name: labels, type: quorum }]
workloads:
  - { name: desk, publish: { routing_key: labels, via: [mq1, mq2, mq3], rate: 1/s, stop: 5s, confirms: true, republish_unconfirmed: true, heartbeat: 5s } }
  - { name: printer, consume: { queue: labels, via: [mq2, mq3, mq1], prefetch: 2, heartbeat: 5s } }
expect: { survives: any_node }
