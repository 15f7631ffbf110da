name: deleted-queue-behind-two-routes
rabbitmq: "3.12"
nodes: [ rabbit1, rabbit2, rabbit3 ]
exchanges:
  - { name: everywhere, type: fanout }
policies:
  - { name: mirrors, pattern: "^ha[.]", definition: { ha-mode: all, dead-letter-exchange: "" } }
queues:
  - { name: ha.a }
  - { name: ha.b }
  - { name: plain, durable: false, declare_on: rabbit2 }
bindings:
  - { source: everywhere, destination: ha.a }
  - { source: everywhere, destination: plain }
workloads:
  - { name: shop-0, publish: { routing_key: ha.a, rate: 1/s, confirms: true, expiration: 400ms } }
  - { name: shop-1, publish: { routing_key: plain, exchange: everywhere, rate: 1/s, expiration: 400ms } }
  - { name: house-2, consume: { queue: plain, fail: 20% } }
chaos:
  - { at: 1.8s, rolling_restart: [ rabbit2 ], pause: 1.45s }
seed: 2
