name: shorter-wait-beside-longer-one
rabbitmq: "4.1"
nodes: [ rabbit1 ]
net_ticktime: 3s
cluster_partition_handling: autoheal
links:
  - { between: all, bandwidth: 1Gbit }
  - { between: all, clients: { latency: { median: 1ms, p99: 50ms } } }
exchanges:
  - { name: everywhere, type: fanout }
policies:
  - { name: mirrors, pattern: "^ha[.]", definition: { ha-mode: all, ha-sync-mode: automatic, ha-promote-on-shutdown: when-synced, ha-promote-on-failure: always, ha-sync-batch-size: 4096 } }
queues:
  - { name: ha.a, durable: false, arguments: &a1 {}, declare_on: rabbit1 }
  - { name: ha.b, durable: true, arguments: { x-max-length: 3, x-max-priority: 1, x-single-active-consumer: false, x-dead-letter-exchange: "", x-dead-letter-routing-key: ha.b }, declare_on: rabbit1 }
  - { name: plain, durable: false, arguments: *a1, declare_on: rabbit1 }
bindings:
  - { source: everywhere, destination: ha.a }
  - { source: everywhere, destination: ha.b }
  - { source: everywhere, destination: plain }
workloads:
  - { name: shop-0, publish: { routing_key: [ ha.a, ha.b, plain, nowhere ], exchange: "", via: [ rabbit1 ], rate: 1/s, start: 1s, stop: 8.75s, confirms: false, mandatory: false, body: 10B, expiration: 400ms, priority: [ 0 ], reconnect: 1.5s } }
  - { name: house-0, consume: { queue: plain, via: [ rabbit1 ], prefetch: 0, processing_time: { median: 5ms, p99: 100ms }, start: 0.2s, dedupe: false, resubscribe: true, reconnect: never, fail: 20%, requeue: false } }
  - { name: poll, get: { queue: ha.a, via: [ rabbit1 ], every: 0.05s, ack: auto } }
chaos:
  - { at: 0.55s, for: 4.4s, fill_disk: rabbit1 }
  - { at: 11.6s, for: 5.8s, freeze: rabbit1 }
settle: 30s
limits: { events: 100000 }
seed: 4
