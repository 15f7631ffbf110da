name: deduplicating-consumer-never-acks
rabbitmq: "4.3"
nodes: [ rabbit1 ]
net_ticktime: 3s
cluster_partition_handling: autoheal
links: []
exchanges:
  - { name: everywhere, type: fanout }
policies: []
queues:
  - { name: ha.a, declare_on: rabbit1, arguments: { x-queue-type: classic, x-dead-letter-exchange: "", x-dead-letter-routing-key: ha.b, x-overflow: drop-head, x-max-priority: 1, x-single-active-consumer: false } }
  - { name: ha.b, declare_on: rabbit1, arguments: { x-queue-type: stream, x-max-length-bytes: 20000 } }
  - { name: plain, declare_on: rabbit1, arguments: { x-queue-type: quorum, x-dead-letter-exchange: missing, x-message-ttl: 15000, x-max-length: 50, x-overflow: reject-publish, x-single-active-consumer: false, x-delivery-limit: 0, x-dead-letter-strategy: at-most-once, x-delayed-retry-type: returned, x-delayed-retry-min: 500, x-quorum-initial-group-size: 1 } }
bindings:
  - { source: everywhere, destination: ha.a }
  - { source: everywhere, destination: ha.b }
  - { source: everywhere, destination: plain }
workloads:
  - { name: shop-0, publish: { routing_key: [ ha.a, ha.b, plain, nowhere ], exchange: everywhere, via: [ rabbit1 ], rate: 8/s, start: 0.85s, stop: 10.05s, confirms: true, persistent: false, mandatory: false, body: 1kB, expiration: 400ms, priority: [ 3, 0, 9 ], republish_unconfirmed: false, max_in_flight: 12, reconnect: 1.5s } }
  - { name: house-0, consume: { queue: ha.a, via: [ rabbit1 ], processing_time: 0ms, start: 3.65s, stop: 8.65s, arguments: { x-priority: 2 }, dedupe: true, resubscribe: true, reconnect: never, fail: 20%, requeue: false } }
  - { name: house-1, consume: { queue: ha.a, via: rabbit1, processing_time: 20ms, start: 0.4s, stop: 8.55s, arguments: { x-priority: 2 }, dedupe: true, reconnect: 100ms, fail: 20%, requeue: false } }
  - { name: house-2, consume: { queue: ha.b, via: rabbit1, prefetch: 100, processing_time: 0ms, stop: 11.3s, arguments: { x-cancel-on-ha-failover: true }, dedupe: true, resubscribe: true, reconnect: 100ms, ack: never } }
chaos:
  - { at: 6s, for: 3.7s, fill_disk: rabbit1 }
  - { at: 9.35s, crash_queue: { queue: ha.b, on: rabbit1 } }
settle: 5s
limits: { events: 100000 }
seed: 1
