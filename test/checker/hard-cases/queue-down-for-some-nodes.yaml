name: queue-down-for-some-nodes
rabbitmq: "3.13"
nodes: [ rabbit1, rabbit2, rabbit3, rabbit4, rabbit5 ]
net_ticktime: 1s
cluster_partition_handling: ignore
links:
  - { between: all, bandwidth: 20Mbit }
  - { between: all, latency: 100us, jitter: 50us, loss: 0% }
exchanges:
  - { name: everywhere, type: fanout }
policies:
  - { name: mirrors, pattern: "^ha[.]", definition: { ha-mode: all, ha-promote-on-shutdown: when-synced, ha-promote-on-failure: when-synced, ha-sync-batch-size: 4096 } }
queues:
  - { name: ha.a, durable: false, arguments: &a1 {}, declare_on: rabbit5 }
  - { name: ha.b, durable: true, arguments: *a1, declare_on: rabbit1 }
  - { name: plain, durable: false, arguments: *a1, declare_on: rabbit2 }
bindings: []
workloads:
  - { name: shop-0, publish: { routing_key: ha.b, exchange: "", via: rabbit2, rate: 1/s, start: 0.75s, stop: 18.35s, confirms: false, persistent: true, body: 1kB, expiration: 400ms, reconnect: 1.5s } }
chaos:
  - { at: 9.7s, power_off: rabbit5 }
  - { at: 12.15s, for: 0.85s, cut: [ rabbit4, rabbit3 ] }
  - { at: 20s, start: rabbit5 }
settle: 5s
limits: { events: 100000 }
seed: 3
