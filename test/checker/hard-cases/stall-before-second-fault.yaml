name: stall-before-second-fault
rabbitmq: "3.11"
nodes: [ rabbit1, rabbit2, rabbit3, rabbit4, rabbit5 ]
net_ticktime: 8s
cluster_partition_handling: ignore
links: []
exchanges:
  - { name: everywhere, type: fanout }
policies:
  - { name: mirrors, pattern: "^ha[.]", definition: { ha-mode: all, ha-sync-mode: automatic, ha-promote-on-shutdown: always, ha-promote-on-failure: always, ha-sync-batch-size: 1, message-ttl: 2000, max-length: 50, dead-letter-exchange: missing } }
queues:
  - { name: ha.a, durable: true, arguments: { x-message-ttl: 15000, x-max-length: 3, x-max-length-bytes: 20000, x-overflow: drop-head, x-single-active-consumer: false, x-dead-letter-exchange: "", x-dead-letter-routing-key: plain, x-queue-type: quorum, x-delivery-limit: 3 }, declare_on: rabbit5 }
  - { name: ha.b, durable: false, arguments: {}, declare_on: rabbit2 }
  - { name: plain, durable: true, arguments: { x-message-ttl: 300, x-max-length-bytes: 20000, x-overflow: reject-publish-dlx, x-single-active-consumer: false, x-dead-letter-exchange: everywhere, x-queue-type: quorum, x-delivery-limit: 2 }, declare_on: rabbit5 }
bindings: []
workloads:
  - { name: shop-0, publish: { routing_key: plain, exchange: "", via: rabbit3, rate: 1/s, start: 1.8s, stop: 14.8s, confirms: true, persistent: true, body: 1kB, expiration: 0ms, priority: [ 3, 0, 9 ], republish_unconfirmed: false, max_in_flight: 45, reconnect: 1.5s, heartbeat: 1s } }
  - { name: house-0, consume: { queue: ha.b, via: [ rabbit5, rabbit3 ], start: 0.15s, stop: 15.85s, arguments: { x-cancel-on-ha-failover: true }, resubscribe: false, reconnect: 1.5s, fail: 20%, requeue: false } }
chaos:
  - { at: 9.2s, reset: [ rabbit1, rabbit2 ] }
  - { at: 12.25s, for: 4.95s, partition: [ [ rabbit1 ], [ rabbit2 ], [ rabbit3 ], [ rabbit4 ], [ rabbit5 ] ] }
settle: 5s
limits: { events: 100000 }
seed: 1
