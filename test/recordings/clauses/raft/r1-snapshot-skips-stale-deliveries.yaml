name: r1-snapshot-skips-stale-deliveries
rabbitmq: "4.2.5"
nodes: [ash, elm, oak]
net_ticktime: 8s
queues: [{ name: orders, type: quorum, declare_on: ash }]
workloads:
  - { name: shop, publish: { routing_key: orders, via: ash, rate: 20/s, stop: 50s, confirms: true } }
  - { name: near, consume: { queue: orders, via: elm, prefetch: 50 } }
  - { name: far, consume: { queue: orders, via: oak, prefetch: 50 } }
chaos:
  - { at: 5s, partition: [oak], for: 25s }
settle: 10s
