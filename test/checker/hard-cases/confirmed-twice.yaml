name: confirmed-twice
rabbitmq: "3.13"
nodes: [ rabbit1, rabbit2, rabbit3, rabbit4, rabbit5 ]
net_ticktime: 1s
cluster_partition_handling: autoheal
links:
  - { between: all, latency: 100us, jitter: 50us, loss: 1% }
exchanges:
  - { name: everywhere, type: fanout }
policies:
  - { name: mirrors, pattern: "^ha[.]", definition: { ha-mode: all, ha-sync-mode: manual, ha-promote-on-shutdown: when-synced, ha-promote-on-failure: always, ha-sync-batch-size: 10 } }
queues:
  - { name: ha.a, durable: true, arguments: { x-queue-type: quorum, x-delivery-limit: 1 }, declare_on: rabbit5 }
  - { name: ha.b, durable: false, arguments: { x-message-ttl: 300, x-max-length: 3, x-max-length-bytes: 20000, x-overflow: reject-publish-dlx, x-dead-letter-exchange: "", x-dead-letter-routing-key: ha.b }, declare_on: rabbit2 }
  - { name: plain, durable: true, arguments: { x-queue-type: quorum }, declare_on: rabbit2 }
bindings:
  - { source: everywhere, destination: plain }
workloads:
  - { name: shop-0, publish: { routing_key: ha.b, exchange: "", via: rabbit2, rate: 8/s, start: 0.4s, stop: 18.4s, confirms: true, mandatory: false, body: 10B, expiration: 400ms, priority: [ 0 ], confirm_timeout: 1s, republish_unconfirmed: true, max_in_flight: 47, reconnect: never, heartbeat: 30s } }
  - { name: house-0, consume: { queue: plain, via: [ rabbit5, rabbit3 ], prefetch: 7, processing_time: 20ms, start: 0.4s, stop: 8.45s, arguments: { x-priority: 2 }, dedupe: false, resubscribe: false, reconnect: 100ms, fail: 20%, requeue: false } }
  - { name: poll, get: { queue: plain, via: [ rabbit1, rabbit5, rabbit2, rabbit4, rabbit3 ], every: 0.35s, ack: manual } }
chaos:
  - { at: 10.45s, for: 2.75s, cut_one_way: [ rabbit4, rabbit5 ] }
  - { at: 2.2s, reset: [ rabbit4, rabbit2 ] }
settle: 5s
limits: { events: 100000 }
seed: 2
