name: earlier-channel
rabbitmq: "3.13"
nodes: [mq1, mq2]
queues: [{ name: jobs, declare_on: mq1, type: quorum }]
workloads:
  - { name: web, publish: { routing_key: jobs, via: [mq2, mq1], rate: 5/s, stop: 5s, reconnect: 100ms } }
  - { name: worker, consume: { queue: jobs, via: mq1 } }
chaos:
  - { at: 1s, delay: { between: [mq1, mq2], latency: 2s }, for: 3s }
  - { at: 2s, cut_clients: mq2, for: 5s }
  - { at: 2100ms, kill_client: web }
