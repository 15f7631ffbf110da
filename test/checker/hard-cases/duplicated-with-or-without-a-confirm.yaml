name: duplicated-with-or-without-a-confirm
rabbitmq: "3.13"
nodes: [ rabbit1, rabbit2 ]
net_ticktime: 1s
cluster_partition_handling: ignore
links: []
exchanges:
  - { name: everywhere, type: fanout }
policies:
  - { name: mirrors, pattern: "^ha[.]", definition: { ha-mode: nodes, ha-params: [ rabbit1, rabbit2 ], ha-sync-mode: manual, ha-promote-on-shutdown: always, ha-promote-on-failure: always, ha-sync-batch-size: 1 } }
queues:
  - { name: ha.a, durable: false, arguments: { x-message-ttl: 2000, x-max-length: 0, x-max-length-bytes: 20000, x-max-priority: 1, x-single-active-consumer: true, x-dead-letter-exchange: everywhere }, declare_on: rabbit1 }
  - { name: ha.b, durable: false, arguments: {}, declare_on: rabbit2 }
  - { name: plain, durable: false, arguments: { x-message-ttl: 0, x-max-length: 0, x-overflow: reject-publish, x-dead-letter-exchange: everywhere }, declare_on: rabbit1 }
bindings:
  - { source: everywhere, destination: ha.a }
  - { source: everywhere, destination: ha.b }
  - { source: everywhere, destination: plain }
workloads:
  - { name: shop-0, publish: { routing_key: ha.a, exchange: everywhere, via: [ rabbit2, rabbit1 ], rate: 1/s, start: 0.7s, stop: 13.45s, confirms: true, persistent: true, mandatory: true, body: 10B, priority: [ 0 ], republish_unconfirmed: false, max_in_flight: 43, reconnect: never } }
  - { name: house-0, consume: { queue: ha.a, via: [ rabbit2 ], prefetch: 1, processing_time: 20ms, start: 3.65s, stop: 7.8s, arguments: { x-cancel-on-ha-failover: true }, dedupe: false, reconnect: 100ms, fail: 20%, requeue: false } }
chaos:
  - { at: 4.05s, kill: rabbit1 }
  - { at: 9.15s, for: 5.9s, cut_clients: rabbit1 }
settle: 5s
limits: { events: 100000 }
seed: 1
