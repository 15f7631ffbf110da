name: unrouted-beside-a-partition
nodes: [ rabbit1, rabbit2, rabbit3, rabbit4, rabbit5 ]
exchanges:
  - { name: everywhere, type: fanout }
queues:
  - { name: plain, durable: false, declare_on: rabbit4 }
workloads:
  - { name: shop-0, publish: { routing_key: plain, via: [ rabbit3 ], rate: 1/s, stop: 7.8s, confirms: true, republish_unconfirmed: true } }
  - { name: poll, get: { queue: plain, via: rabbit4, every: 0.3s } }
chaos:
  - { at: 8.6s, kill: rabbit1 }
  - { at: 5.25s, reset: [ rabbit3, rabbit1 ] }
seed: 3
