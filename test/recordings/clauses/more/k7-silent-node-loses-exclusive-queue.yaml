# Any reconnection makes a node check the transient queues of all peers. A peer that is silent for 10 s loses them.
name: k7-silent-node-loses-exclusive-queue
rabbitmq: "4.2"
nodes: [ash, elm, oak]
workloads:
  - { name: board, consume: { queue: prices, via: elm, prefetch: 10, declare: { exclusive: true }, stop: 52s } }
  - { name: feed, publish: { routing_key: prices, via: ash, start: 42s, rate: 5/s, messages: 30, confirms: true } }
chaos:
  - { at: 5s, freeze: elm, for: 30s }
  - { at: 8s, reset: [ash, oak] }
settle: 3s
