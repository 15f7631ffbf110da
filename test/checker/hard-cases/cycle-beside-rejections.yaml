name: cycle-beside-rejections
rabbitmq: "4.3"
nodes: [ rabbit1, rabbit2, rabbit3, rabbit4 ]
net_ticktime: 1s
cluster_partition_handling: ignore
links: []
exchanges:
  - { name: everywhere, type: fanout }
policies: []
queues:
  - { name: ha.a, declare_on: rabbit1, arguments: { x-queue-type: quorum, x-dead-letter-exchange: everywhere, x-message-ttl: 300, x-max-length: 3, x-overflow: drop-head, x-single-active-consumer: false, x-delivery-limit: -1, x-delayed-retry-type: all, x-quorum-initial-group-size: 1 } }
  - { name: ha.b, declare_on: rabbit2, arguments: { x-queue-type: classic, x-dead-letter-exchange: "", x-dead-letter-routing-key: plain, x-message-ttl: 2000, x-max-length: 3, x-overflow: drop-head, x-single-active-consumer: true } }
  - { name: plain, declare_on: rabbit3, arguments: { x-queue-type: quorum, x-dead-letter-exchange: everywhere, x-message-ttl: 300, x-overflow: reject-publish, x-single-active-consumer: true, x-delivery-limit: -1, x-delayed-retry-type: all, x-delayed-retry-min: 500, x-quorum-initial-group-size: 1 } }
bindings:
  - { source: everywhere, destination: ha.b }
workloads:
  - { name: shop-0, publish: { routing_key: [ ha.a, ha.b, plain, nowhere ], exchange: everywhere, via: [ rabbit2 ], rate: 1/s, start: 0.85s, stop: 11.95s, confirms: true, persistent: true, mandatory: false, body: 10B, expiration: 3s, priority: [ 3, 0, 9 ], confirm_timeout: 1.85s, republish_unconfirmed: false, max_in_flight: 29, reconnect: 100ms, heartbeat: 30s } }
  - { name: house-0, consume: { queue: ha.b, via: [ rabbit4, rabbit1 ], prefetch: 7, processing_time: 0ms, start: 4.55s, stop: 12.2s, arguments: { x-cancel-on-ha-failover: true }, dedupe: false, resubscribe: false, reconnect: 100ms, fail: 20%, requeue: false } }
chaos:
  - { at: 6.75s, for: 5.35s, slow_disk: { node: rabbit2, fsync: 0.5s } }
settle: 5s
limits: { events: 100000 }
seed: 1
