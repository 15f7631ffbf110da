name: dead-letter-into-quorum-queue-that-had-it
rabbitmq: "4.2"
nodes: [ rabbit1 ]
net_ticktime: 8s
cluster_partition_handling: ignore
links: []
exchanges:
  - { name: everywhere, type: fanout }
policies:
  - { name: mirrors, pattern: "^ha[.]", definition: { ha-mode: all, ha-sync-mode: automatic, ha-promote-on-shutdown: when-synced, ha-promote-on-failure: always, ha-sync-batch-size: 10, message-ttl: 2000, overflow: reject-publish, dead-letter-exchange: everywhere } }
queues:
  - { name: ha.a, durable: false, arguments: { x-message-ttl: 15000, x-max-length-bytes: 20000, x-overflow: reject-publish-dlx, x-max-priority: 1, x-single-active-consumer: false, x-dead-letter-exchange: "", x-dead-letter-routing-key: nowhere }, declare_on: rabbit1 }
  - { name: ha.b, durable: false, arguments: {}, declare_on: rabbit1 }
  - { name: plain, durable: true, arguments: { x-message-ttl: 300, x-max-length: 3, x-max-length-bytes: 500, x-overflow: reject-publish, x-single-active-consumer: true, x-dead-letter-exchange: missing, x-queue-type: quorum, x-delivery-limit: 2 }, declare_on: rabbit1 }
bindings:
  - { source: everywhere, destination: ha.b }
  - { source: everywhere, destination: plain }
workloads:
  - { name: shop-0, publish: { routing_key: ha.b, exchange: "", via: [ rabbit1 ], rate: 8/s, start: 1.6s, stop: 18.45s, confirms: false, persistent: false, mandatory: true, expiration: 400ms, priority: [ 0 ], reconnect: 1.5s, heartbeat: 1s } }
  - { name: shop-1, publish: { routing_key: [ ha.a, ha.b, plain, nowhere ], exchange: everywhere, via: [ rabbit1 ], rate: 8/s, start: 0.65s, stop: 11.1s, confirms: false, persistent: true, mandatory: false, body: 10B, expiration: 400ms, priority: [ 0 ], reconnect: 1.5s, heartbeat: 30s } }
  - { name: shop-2, publish: { routing_key: [ ha.a, ha.b, plain, nowhere ], exchange: everywhere, via: rabbit1, rate: 8/s, start: 0.75s, stop: 9.9s, confirms: true, persistent: false, mandatory: true, body: 1kB, expiration: 3s, republish_unconfirmed: false, max_in_flight: 29, heartbeat: 30s } }
  - { name: house-0, consume: { queue: ha.a, via: rabbit1, prefetch: 7, processing_time: { median: 5ms, p99: 100ms }, start: 2.4s, stop: 16.65s, arguments: { x-priority: 2 }, resubscribe: true, reconnect: 100ms, ack: auto } }
  - { name: poll, get: { queue: ha.b, via: rabbit1, every: 0.5s, ack: never } }
chaos:
  - { at: 7.75s, kill_client: shop-0 }
  - { at: 10.3s, for: 3.15s, freeze: rabbit1 }
  - { at: 5.15s, rabbitmqctl: stop_app, on: rabbit1 }
settle: 30s
limits: { events: 100000 }
seed: 1
