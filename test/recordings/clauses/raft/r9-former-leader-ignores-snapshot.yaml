# A race: in all three real runs, "late" received nothing, and the queue assigned ten messages to it.
name: r9-former-leader-ignores-snapshot
rabbitmq: "4.2.5"
nodes: [ash, elm, oak]
net_ticktime: 8s
queues: [{ name: orders, type: quorum, declare_on: ash }]
workloads:
  - { name: busy, publish: { routing_key: orders, via: ash, rate: 20/s, stop: 30s, confirms: true } }
  - { name: calm, publish: { routing_key: orders, via: elm, rate: 3/s, stop: 80s, confirms: true } }
  - { name: near, consume: { queue: orders, via: elm, prefetch: 10 } }
  - { name: late, consume: { queue: orders, via: ash, prefetch: 10, start: 45s, stop: 80s } }
chaos:
  - { at: 5s, partition: [ash], for: 25s }
settle: 5s
