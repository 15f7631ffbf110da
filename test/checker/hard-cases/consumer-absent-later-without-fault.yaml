name: consumer-absent-later-without-fault
rabbitmq: "3.10"
nodes: [ rabbit1, rabbit2 ]
net_ticktime: 3s
cluster_partition_handling: ignore
links: []
exchanges:
  - { name: everywhere, type: fanout }
policies:
  - { name: mirrors, pattern: "^ha[.]", definition: { ha-mode: all, ha-sync-mode: automatic, ha-promote-on-shutdown: when-synced, ha-promote-on-failure: when-synced, message-ttl: 15000, max-length: 0, dead-letter-exchange: "", dead-letter-routing-key: ha.b } }
queues:
  - { name: ha.a, durable: false, arguments: &a1 {}, declare_on: rabbit1 }
  - { name: ha.b, durable: true, arguments: *a1, declare_on: rabbit2 }
  - { name: plain, durable: false, arguments: { x-message-ttl: 15000, x-max-length: 50, x-max-length-bytes: 500, x-overflow: reject-publish, x-max-priority: 4, x-single-active-consumer: false, x-dead-letter-exchange: missing }, declare_on: rabbit2 }
bindings:
  - { source: everywhere, destination: ha.a }
workloads:
  - { name: shop-0, publish: { routing_key: plain, exchange: everywhere, via: [ rabbit1, rabbit2 ], rate: 8/s, start: 0s, stop: 18.1s, confirms: true, persistent: false, mandatory: true, body: 10B, expiration: 3s, priority: [ 3, 0, 9 ], confirm_timeout: 2.5s, republish_unconfirmed: false, max_in_flight: 14, reconnect: never, heartbeat: 30s } }
  - { name: house-0, consume: { queue: plain, via: [ rabbit1, rabbit2 ], prefetch: 7, processing_time: 0ms, start: 5s, stop: 13.4s, dedupe: true, resubscribe: false, reconnect: 100ms, ack: manual } }
  - { name: poll, get: { queue: plain, via: rabbit1, every: 0.15s, ack: manual } }
chaos:
  - { at: 8.6s, for: 2.55s, partition: [ [ rabbit1 ], [ rabbit2 ] ] }
  - { at: 10.35s, for: 4.95s, cut_one_way: [ rabbit2, rabbit1 ] }
settle: 5s
limits: { events: 100000 }
seed: 1
