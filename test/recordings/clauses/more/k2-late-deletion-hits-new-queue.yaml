# A node that only knows the old auto-delete queue removes its successor: in five of six runs.
name: k2-late-deletion-hits-new-queue
rabbitmq: "4.2"
nodes: [ash, elm, oak]
net_ticktime: 8s
queues:
  - { name: prices, declare_on: elm, durable: false, auto_delete: true }
workloads:
  - { name: board, consume: { queue: prices, via: oak, prefetch: 10, declare: { auto_delete: true }, stop: 66s } }
  - { name: feed, publish: { routing_key: prices, via: ash, start: 56s, rate: 5/s, messages: 30, confirms: true } }
chaos:
  - { at: 4s, partition: [elm] }
  - { at: 20s, heal: [[elm, oak]] }
  - { at: 38s, heal: all }
settle: 3s
