name: dead-letters-held-in-a-cycle
rabbitmq: "4.3"
nodes: [ rabbit1, rabbit2, rabbit3 ]
net_ticktime: 3s
cluster_partition_handling: autoheal
links:
  - { between: all, latency: &a1 { median: 1ms, p99: 30ms }, jitter: 0us, loss: 1% }
  - { between: all, latency: *a1, jitter: 50us, loss: 10% }
exchanges:
  - { name: everywhere, type: fanout }
policies: []
queues:
  - { name: ha.a, declare_on: rabbit2, arguments: { x-queue-type: quorum, x-dead-letter-exchange: everywhere, x-message-ttl: 2000, x-max-length: 50, x-overflow: reject-publish, x-single-active-consumer: false, x-delivery-limit: -1, x-dead-letter-strategy: at-least-once, x-delayed-retry-min: 500, x-quorum-initial-group-size: 1 } }
  - { name: ha.b, declare_on: rabbit1, arguments: { x-queue-type: classic, x-message-ttl: 2000, x-single-active-consumer: false } }
  - { name: plain, declare_on: rabbit2, arguments: { x-queue-type: quorum, x-dead-letter-exchange: everywhere, x-message-ttl: 15000, x-max-length: 3, x-overflow: reject-publish, x-single-active-consumer: true, x-delivery-limit: 0, x-dead-letter-strategy: at-most-once, x-delayed-retry-type: failed, x-delayed-retry-min: 5000, x-quorum-initial-group-size: 3 } }
bindings:
  - { source: everywhere, destination: ha.a }
  - { source: everywhere, destination: ha.b }
  - { source: everywhere, destination: plain }
workloads:
  - { name: shop-0, publish: { routing_key: plain, exchange: "", via: rabbit3, rate: 1/s, start: 1s, stop: 11.25s, confirms: true, persistent: true, mandatory: true, body: 10B, expiration: 0ms, priority: [ 3, 0, 9 ], confirm_timeout: 1.95s, republish_unconfirmed: true, max_in_flight: 9, reconnect: 1.5s, heartbeat: 1s } }
  - { name: house-0, consume: { queue: ha.b, via: [ rabbit3, rabbit1 ], prefetch: 0, processing_time: { median: 5ms, p99: 100ms }, start: 2.2s, stop: 19.45s, arguments: { x-priority: 2 }, dedupe: false, resubscribe: true, reconnect: never, fail: 20%, requeue: true } }
  - { name: house-1, consume: { queue: ha.b, via: rabbit1, prefetch: 0, processing_time: 0ms, start: 2.65s, stop: 16.55s, arguments: { x-priority: 2 }, resubscribe: true, reconnect: 100ms, fail: 20%, requeue: false } }
  - { name: house-2, consume: { queue: plain, via: [ rabbit1, rabbit2, rabbit3 ], prefetch: 0, start: 1.4s, arguments: { x-priority: 2 }, dedupe: false, resubscribe: true, reconnect: 100ms, fail: 20%, requeue: false } }
chaos:
  - { at: 10.45s, for: 2.35s, freeze: rabbit2 }
  - { at: 7.75s, move_clients: { to: rabbit2 } }
  - { at: 6.15s, kill: rabbit1 }
  - { at: 7.65s, rabbitmqctl: forget_cluster_node rabbit@rabbit1, on: rabbit3 }
  - { at: 10.65s, start: rabbit1 }
  - { at: 6.25s, for: 2.9s, cut: [ rabbit2, rabbit3 ] }
settle: 30s
limits: { events: 100000 }
seed: 1
