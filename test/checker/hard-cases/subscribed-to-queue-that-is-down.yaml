name: subscribed-to-queue-that-is-down
rabbitmq: "4.0"
nodes: [ rabbit1, rabbit2, rabbit3 ]
net_ticktime: 1s
cluster_partition_handling: ignore
links: []
exchanges:
  - { name: everywhere, type: fanout }
policies:
  - { name: mirrors, pattern: "^ha[.]", definition: { ha-mode: all, ha-sync-mode: manual, ha-promote-on-shutdown: when-synced, ha-sync-batch-size: 10 } }
queues:
  - { name: ha.a, durable: true, arguments: { x-queue-type: quorum, x-delivery-limit: 3 }, declare_on: rabbit2 }
  - { name: ha.b, durable: false, arguments: { x-message-ttl: 2000, x-max-length: 50, x-max-length-bytes: 20000, x-overflow: drop-head, x-max-priority: 1, x-single-active-consumer: true, x-dead-letter-exchange: "", x-dead-letter-routing-key: plain }, declare_on: rabbit3 }
  - { name: plain, durable: true, arguments: { x-queue-type: quorum, x-delivery-limit: 1 }, declare_on: rabbit2 }
bindings:
  - { source: everywhere, destination: ha.a }
workloads:
  - { name: shop-0, publish: { routing_key: ha.b, exchange: everywhere, via: [ rabbit2, rabbit1 ], rate: 8/s, start: 2.05s, stop: 7.55s, confirms: false, mandatory: true, expiration: 0ms, heartbeat: 1s } }
  - { name: house-0, consume: { queue: plain, via: rabbit1, prefetch: 100, start: 0.3s, arguments: { x-cancel-on-ha-failover: true }, dedupe: false, resubscribe: true, fail: 20%, requeue: false } }
  - { name: poll, get: { queue: ha.b, via: rabbit1, every: 0.5s, ack: auto } }
chaos:
  - { at: 3.85s, kill: rabbit2 }
  - { at: 5.35s, rabbitmqctl: forget_cluster_node rabbit@rabbit2, on: rabbit1 }
  - { at: 8.35s, start: rabbit2 }
  - { at: 5.3s, power_off: rabbit3 }
  - { at: 11.35s, for: 5.2s, fill_disk: rabbit1 }
  - { at: 6.65s, rabbitmqctl: stop_app, on: rabbit1 }
  - { at: 8.15s, rabbitmqctl: force_reset, on: rabbit1 }
  - { at: 9.65s, rabbitmqctl: start_app, on: rabbit1 }
  - { at: 12.65s, rabbitmqctl: forget_cluster_node rabbit@rabbit1, on: rabbit3 }
  - { at: 9.8s, for: 4.75s, cut: [ rabbit3, rabbit2 ] }
settle: 30s
limits: { events: 100000 }
seed: 1
