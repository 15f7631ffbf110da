name: unread-end-of-stream
rabbitmq: "4.3"
nodes: [ rabbit1 ]
net_ticktime: 1s
cluster_partition_handling: pause_minority
links: []
exchanges:
  - { name: everywhere, type: fanout }
policies: []
queues:
  - { name: ha.a, declare_on: rabbit1, arguments: { x-queue-type: quorum, x-dead-letter-exchange: missing, x-message-ttl: 2000, x-max-length: 3, x-overflow: drop-head, x-single-active-consumer: true, x-delivery-limit: 4, x-dead-letter-strategy: at-most-once, x-delayed-retry-type: failed, x-delayed-retry-min: 5000, x-quorum-initial-group-size: 3 } }
  - { name: ha.b, declare_on: rabbit1, arguments: { x-queue-type: classic, x-dead-letter-exchange: everywhere, x-message-ttl: 0, x-max-length: 3, x-overflow: drop-head, x-max-priority: 4, x-single-active-consumer: true } }
  - { name: plain, declare_on: rabbit1, arguments: { x-queue-type: stream, x-max-length-bytes: 1000000 } }
bindings:
  - { source: everywhere, destination: ha.a }
  - { source: everywhere, destination: plain }
workloads:
  - { name: shop-0, publish: { routing_key: [ ha.a, ha.b, plain, nowhere ], exchange: everywhere, via: rabbit1, rate: 1/s, start: 0.4s, stop: 12.15s, confirms: true, mandatory: false, body: 10B, expiration: 3s, priority: [ 3, 0, 9 ], republish_unconfirmed: true, max_in_flight: 3, reconnect: never, heartbeat: 30s } }
  - { name: house-0, consume: { queue: plain, via: rabbit1, prefetch: 1, processing_time: 20ms, start: 4.4s, stop: 10.25s, arguments: { x-cancel-on-ha-failover: true }, dedupe: false, resubscribe: true, reconnect: 1.5s, fail: 20%, requeue: true } }
  - { name: poll, get: { queue: plain, via: rabbit1, every: 0.45s, ack: manual } }
chaos:
  - { at: 6.6s, for: 3.25s, cut_clients: rabbit1 }
settle: 30s
limits: { events: 100000 }
seed: 1
