name: expired-on-the-other-side
rabbitmq: "3.13"
nodes: [ rabbit1, rabbit2, rabbit3 ]
net_ticktime: 3s
cluster_partition_handling: ignore
links:
  - { between: all, bandwidth: 20Mbit }
exchanges:
  - { name: everywhere, type: fanout }
policies:
  - { name: mirrors, pattern: "^ha[.]", definition: { ha-mode: all, ha-sync-mode: automatic, ha-promote-on-shutdown: always, ha-promote-on-failure: when-synced, ha-sync-batch-size: 4096 } }
queues:
  - { name: ha.a, durable: false, arguments: { x-message-ttl: 300, x-max-length-bytes: 20000, x-overflow: drop-head, x-single-active-consumer: true, x-dead-letter-exchange: "", x-dead-letter-routing-key: plain }, declare_on: rabbit3 }
  - { name: ha.b, durable: true, arguments: &a1 {}, declare_on: rabbit3 }
  - { name: plain, durable: false, arguments: *a1, declare_on: rabbit2 }
bindings:
  - { source: everywhere, destination: ha.b }
workloads:
  - { name: shop-0, publish: { routing_key: [ ha.a, ha.b, plain, nowhere ], exchange: everywhere, via: rabbit3, rate: 1/s, start: 1.2s, stop: 17.95s, confirms: true, persistent: true, mandatory: true, body: 1kB, expiration: 3s, priority: [ 0 ], confirm_timeout: 1.25s, republish_unconfirmed: false, max_in_flight: 6 } }
  - { name: house-0, consume: { queue: ha.b, via: [ rabbit3, rabbit2 ], prefetch: 0, processing_time: 0ms, start: 4.3s, arguments: { x-priority: 2 }, dedupe: true, resubscribe: true, reconnect: 100ms, ack: never } }
  - { name: poll, get: { queue: ha.a, via: [ rabbit1, rabbit3 ], every: 0.05s, ack: never } }
chaos:
  - { at: 5.3s, for: 6s, partition: [ [ rabbit3, rabbit1 ], [ rabbit2 ] ] }
settle: 5s
limits: { events: 100000 }
seed: 1
