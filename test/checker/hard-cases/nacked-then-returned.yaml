name: nacked-then-returned
rabbitmq: "3.13"
nodes: [ rabbit1, rabbit2, rabbit3, rabbit4 ]
net_ticktime: 1s
cluster_partition_handling: ignore
links:
  - { between: all, clients: { latency: 20ms } }
exchanges:
  - { name: everywhere, type: fanout }
policies:
  - { name: mirrors, pattern: "^ha[.]", definition: { ha-mode: all, ha-sync-mode: automatic, ha-promote-on-shutdown: when-synced, ha-sync-batch-size: 4096, message-ttl: 0, max-length: 3, max-length-bytes: 20000, overflow: drop-head, dead-letter-exchange: everywhere } }
queues:
  - { name: ha.a, durable: false, arguments: &a1 {}, declare_on: rabbit3 }
  - { name: ha.b, durable: false, arguments: *a1, declare_on: rabbit3 }
  - { name: plain, durable: false, arguments: { x-message-ttl: 15000, x-max-length: 3, x-overflow: reject-publish, x-max-priority: 4, x-single-active-consumer: false, x-dead-letter-exchange: everywhere }, declare_on: rabbit4 }
bindings: []
workloads:
  - { name: shop-0, publish: { routing_key: [ ha.a, ha.b, plain, nowhere ], exchange: "", via: rabbit2, rate: 1/s, start: 2.1s, stop: 13.75s, confirms: true, persistent: true, mandatory: true, body: 10B, priority: [ 3, 0, 9 ], confirm_timeout: 1.1s, republish_unconfirmed: true, max_in_flight: 46 } }
chaos:
  - { at: 1.15s, for: 3s, cut_one_way: [ rabbit2, rabbit3 ] }
settle: 5s
limits: { events: 1000000 }
seed: 3
