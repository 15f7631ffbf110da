name: idle-instead-of-blocked
rabbitmq: "3.11"
nodes: [ rabbit1 ]
net_ticktime: 8s
cluster_partition_handling: pause_minority
links:
  - { between: all, latency: 40ms, jitter: 0us, loss: 0% }
exchanges:
  - { name: everywhere, type: fanout }
policies:
  - { name: mirrors, pattern: "^ha[.]", definition: { ha-mode: all, ha-sync-mode: automatic, ha-promote-on-shutdown: when-synced, ha-promote-on-failure: when-synced } }
queues:
  - { name: ha.a, durable: true, arguments: &a1 {}, declare_on: rabbit1 }
  - { name: ha.b, durable: true, arguments: { x-message-ttl: 300, x-max-length: 3, x-max-length-bytes: 500, x-overflow: drop-head, x-max-priority: 4, x-dead-letter-exchange: "", x-dead-letter-routing-key: plain }, declare_on: rabbit1 }
  - { name: plain, durable: false, arguments: *a1, declare_on: rabbit1 }
bindings:
  - { source: everywhere, destination: ha.b }
workloads:
  - { name: shop-0, publish: { routing_key: ha.b, exchange: "", via: [ rabbit1 ], rate: 1/s, start: 0.5s, stop: 10s, confirms: false, persistent: true, mandatory: false, body: 10B, expiration: 400ms, priority: [ 0 ], heartbeat: 30s } }
  - { name: shop-1, publish: { routing_key: [ ha.a, ha.b, plain, nowhere ], exchange: "", via: [ rabbit1 ], rate: 1/s, start: 2.05s, stop: 14.4s, confirms: false, persistent: true, mandatory: false, body: 10B, expiration: 3s, priority: [ 0 ], reconnect: never, heartbeat: 30s } }
  - { name: shop-2, publish: { routing_key: [ ha.a, ha.b, plain, nowhere ], exchange: everywhere, via: [ rabbit1 ], rate: 1/s, start: 2.25s, stop: 19.95s, confirms: false, persistent: false, mandatory: false, body: 10B, expiration: 0ms, priority: [ 3, 0, 9 ], reconnect: never, heartbeat: 1s } }
  - { name: house-0, consume: { queue: ha.b, via: [ rabbit1 ], prefetch: 0, processing_time: 0ms, start: 3.5s, arguments: { x-cancel-on-ha-failover: true }, dedupe: false, reconnect: 100ms, fail: 20%, requeue: false } }
  - { name: house-1, consume: { queue: ha.a, via: [ rabbit1 ], prefetch: 7, processing_time: 0ms, start: 4.55s, arguments: { x-priority: 2 }, resubscribe: false, ack: auto } }
  - { name: house-2, consume: { queue: ha.a, via: rabbit1, prefetch: 7, processing_time: 0ms, start: 4.95s, stop: 15.3s, arguments: { x-cancel-on-ha-failover: true }, dedupe: true, resubscribe: false, reconnect: 100ms, ack: manual } }
chaos:
  - { at: 4.45s, for: 3.95s, fill_disk: rabbit1 }
settle: 30s
limits: { events: 100000 }
seed: 4
