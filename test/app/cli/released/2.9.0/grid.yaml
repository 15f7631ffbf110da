name: grid
rabbitmq: "4.2"
nodes: [mq1, mq2, mq3]
net_ticktime: 8s
queues: [{ name: forms, type: quorum }]
workloads:
  - { name: desk, publish: { routing_key: forms, via: [mq1, mq2, mq3], rate: 2/s, stop: 10s, confirms: true, buffer: outbox } }
  - { name: clerk, consume: { queue: forms, via: [mq1, mq2, mq3], prefetch: 5 } }
expect:
  survives: any_node
  accept: too_few_nodes
  allow: { risk: "slow_consumer:clerk" }
