name: masked-kill-with-restarts
rabbitmq: "4.0"
nodes: [ rabbit1, rabbit2 ]
net_ticktime: 3s
cluster_partition_handling: ignore
links:
  - { between: all, clients: { latency: { median: 1ms, p99: 50ms } } }
exchanges:
  - { name: everywhere, type: fanout }
policies:
  - { name: mirrors, pattern: "^ha[.]", definition: { ha-mode: all, ha-promote-on-shutdown: when-synced, ha-promote-on-failure: always, ha-sync-batch-size: 1 } }
queues:
  - { name: ha.a, durable: false, arguments: { x-message-ttl: 2000, x-max-length: 50, x-max-length-bytes: 20000, x-dead-letter-exchange: "", x-dead-letter-routing-key: plain }, declare_on: rabbit1 }
  - { name: ha.b, durable: true, arguments: { x-message-ttl: 2000, x-max-length: 50, x-overflow: reject-publish, x-single-active-consumer: false, x-dead-letter-exchange: missing, x-queue-type: quorum, x-delivery-limit: 1 }, declare_on: rabbit2 }
  - { name: plain, durable: true, arguments: { x-queue-type: quorum, x-delivery-limit: 2 }, declare_on: rabbit2 }
bindings: []
workloads:
  - { name: shop-0, publish: { routing_key: [ ha.a, ha.b, plain, nowhere ], exchange: "", via: rabbit2, rate: 2/s, start: 0.05s, stop: 18.95s, confirms: false, persistent: true, mandatory: true, body: 1kB, expiration: 400ms, priority: [ 0 ], reconnect: 1.5s, heartbeat: 1s } }
  - { name: shop-1, publish: { routing_key: ha.a, exchange: "", via: [ rabbit2, rabbit1 ], rate: 2/s, start: 2.5s, stop: 13s, confirms: true, persistent: false, mandatory: true, expiration: 400ms, priority: [ 0 ], confirm_timeout: 2.3s, republish_unconfirmed: true, max_in_flight: 6, reconnect: 1.5s, heartbeat: 30s } }
  - { name: shop-2, publish: { routing_key: [ ha.a, ha.b, plain, nowhere ], exchange: everywhere, via: rabbit1, rate: 2/s, start: 1.6s, stop: 17.1s, confirms: false, persistent: false, mandatory: true, expiration: 3s, priority: [ 0 ], reconnect: 100ms, heartbeat: 30s } }
  - { name: house-0, consume: { queue: ha.a, via: rabbit2, prefetch: 1, processing_time: 20ms, start: 2s, stop: 17.1s, dedupe: false, resubscribe: false, reconnect: 100ms, ack: auto } }
  - { name: house-1, consume: { queue: plain, via: rabbit2, processing_time: 20ms, start: 2.85s, arguments: { x-priority: 2 }, dedupe: true, resubscribe: true, fail: 20%, requeue: false } }
  - { name: poll, get: { queue: ha.b, via: rabbit2, every: 0.4s, ack: never } }
chaos:
  - { at: 5.2s, rabbitmqctl: "set_policy again \"^ha[.]\" '{\"ha-mode\":\"exactly\",\"ha-params\":2}' --priority 5", on: rabbit2 }
  - { at: 2.8s, for: 1.25s, cut: [ rabbit1, rabbit2 ] }
  - { at: 3.6s, kill: rabbit2 }
  - { at: 2.2s, kill: rabbit1 }
  - { at: 4.05s, move_clients: { to: rabbit2 } }
  - { at: 20s, start: rabbit1 }
  - { at: 20s, start: rabbit2 }
settle: 5s
limits: { events: 100000 }
seed: 1
