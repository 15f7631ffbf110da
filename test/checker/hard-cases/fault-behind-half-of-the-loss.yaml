name: fault-behind-half-of-the-loss
rabbitmq: "4.1"
nodes: [ rabbit1, rabbit2, rabbit3 ]
net_ticktime: 1s
cluster_partition_handling: ignore
links:
  - { between: all, bandwidth: 20Mbit }
  - { between: all, bandwidth: 20Mbit }
exchanges:
  - { name: everywhere, type: fanout }
policies:
  - { name: mirrors, pattern: "^ha[.]", definition: { ha-mode: all, ha-sync-mode: automatic, ha-promote-on-shutdown: when-synced, ha-sync-batch-size: 4096 } }
queues:
  - { name: ha.a, durable: false, arguments: {}, declare_on: rabbit1 }
  - { name: ha.b, durable: false, arguments: { x-message-ttl: 15000, x-max-length-bytes: 500, x-overflow: reject-publish-dlx, x-max-priority: 1, x-single-active-consumer: false, x-dead-letter-exchange: "", x-dead-letter-routing-key: plain }, declare_on: rabbit3 }
  - { name: plain, durable: true, arguments: { x-max-length: 50, x-max-length-bytes: 20000, x-overflow: reject-publish-dlx, x-dead-letter-exchange: everywhere, x-queue-type: quorum }, declare_on: rabbit3 }
bindings:
  - { source: everywhere, destination: ha.a }
  - { source: everywhere, destination: ha.b }
  - { source: everywhere, destination: plain }
workloads:
  - { name: shop-0, publish: { routing_key: [ ha.a, ha.b, plain, nowhere ], exchange: "", via: rabbit1, rate: 8/s, start: 1.2s, stop: 13.4s, confirms: false, persistent: true, mandatory: true, body: 10B, expiration: 3s, priority: [ 0 ], heartbeat: 1s } }
chaos:
  - { at: 10.1s, for: 2.05s, cut_one_way: [ rabbit1, rabbit3 ] }
  - { at: 11.85s, kill_client: shop-0 }
settle: 30s
limits: { events: 100000 }
seed: 1
